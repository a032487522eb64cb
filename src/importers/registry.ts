import { composeConfig } from "./compose/config.js";
import type { Format } from "./description/format.js";
import { etcdConfig } from "./etcd/config.js";
import { galeraConfig } from "./galera/config.js";
import { haproxyConfig } from "./haproxy/config.js";
import { keepalivedConfig } from "./keepalived/config.js";
import { kubernetesConfig } from "./kubernetes/config.js";
import { mongodbConfig } from "./mongodb/config.js";
import { outageHistory } from "./outages/format.js";
import { pacemakerConfig } from "./pacemaker/config.js";
import { patroniConfig } from "./patroni/config.js";
import { rabbitmqConfig } from "./rabbitmq/config.js";
import { sentinelConfig } from "./sentinel/config.js";
import { terraformConfig } from "./terraform/config.js";
import { zookeeperConfig } from "./zookeeper/config.js";

/**
 * The importers of all file formats that describe a cluster. The first to recognize a file parses it, so formats that
 * can embed other programs' settings come first.
 */
export const FILE_FORMATS: readonly Format[] = [
  terraformConfig,
  composeConfig,
  kubernetesConfig,
  pacemakerConfig,
  keepalivedConfig,
  haproxyConfig,
  patroniConfig,
  zookeeperConfig,
  etcdConfig,
  sentinelConfig,
  mongodbConfig,
  galeraConfig,
  rabbitmqConfig,
  outageHistory,
];
