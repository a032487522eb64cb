import { composeImporter } from "./compose/config.js";
import type { ConfigFileImporter } from "./description/format.js";
import { etcdImporter } from "./etcd/config.js";
import { galeraImporter } from "./galera/config.js";
import { haproxyImporter } from "./haproxy/config.js";
import { keepalivedImporter } from "./keepalived/config.js";
import { kubernetesImporter } from "./kubernetes/config.js";
import { mongodbImporter } from "./mongodb/config.js";
import { outageHistoryFileDetector } from "./outages/format.js";
import { pacemakerImporter } from "./pacemaker/config.js";
import { patroniImporter } from "./patroni/config.js";
import { rabbitmqImporter } from "./rabbitmq/config.js";
import { sentinelImporter } from "./sentinel/config.js";
import { terraformImporter } from "./terraform/config.js";
import { zookeeperImporter } from "./zookeeper/config.js";

/**
 * The importers of all file formats that describe a cluster. The first to recognize a file parses it, so formats that
 * can embed other programs' settings come first.
 */
export const IMPORTERS: readonly ConfigFileImporter[] = [
  terraformImporter,
  composeImporter,
  kubernetesImporter,
  pacemakerImporter,
  keepalivedImporter,
  haproxyImporter,
  patroniImporter,
  zookeeperImporter,
  etcdImporter,
  sentinelImporter,
  mongodbImporter,
  galeraImporter,
  rabbitmqImporter,
  outageHistoryFileDetector,
];
