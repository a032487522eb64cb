/** How results name each role. */
const ROLE_LABELS = {
  loadGenerator: "a load generator",
  monitoring: "monitoring",
  logging: "logging",
  adminTool: "an admin tool",
  discovery: "configuration or service discovery",
  certificateTool: "a certificate tool",
  mock: "a mock",
  testPod: "a test pod",
  testMail: "a test mail server",
  buildTool: "a build tool",
  deploymentTool: "a deployment tool",
  backupTool: "a backup tool",
  errorPage: "an error page",
  maintenancePage: "a maintenance page",
  redirect: "a redirect",
  bastion: "a bastion host",
  accessHost: "a bastion or VPN host",
  natInstance: "a NAT instance",
  fileTransfer: "a file transfer server",
  controller: "an operator or controller",
  failoverManager: "a failover manager",
  oneOffTask: "a one-off task",
  backgroundFunction: "a background function",
  notProduction: "not production",
  idleStandby: "a standby that gets no traffic",
  imageSource: "the source of a machine image",
  terraformState: "Terraform's state",
  stateFiles: "state files",
  logs: "logs",
  buildArtifacts: "build artifacts",
  backups: "backups",
  deadLetterQueue: "a dead-letter queue",
  alerts: "alerts",
} as const;

/** What a service is for, if it does not serve the application's users. */
export type AuxiliaryRole = keyof typeof ROLE_LABELS;

export const describeRole = (role: AuxiliaryRole): string => ROLE_LABELS[role];
