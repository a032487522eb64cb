import type { ConfigFileImporter } from "../model/importerInterface.js";
import { cloudFormationImporter } from "./cloudformation/importer.js";
import { composeImporter } from "./compose/importer.js";
import { elasticsearchImporter } from "./elasticsearch/importer.js";
import { etcdImporter } from "./etcd/importer.js";
import { galeraImporter } from "./galera/importer.js";
import { haproxyImporter } from "./haproxy/importer.js";
import { kafkaImporter } from "./kafka/importer.js";
import { keepalivedImporter } from "./keepalived/importer.js";
import { kubernetesImporter } from "./kubernetes/importer.js";
import { mongodbImporter } from "./mongodb/importer.js";
import { nginxImporter } from "./nginx/importer.js";
import { pacemakerImporter } from "./pacemaker/importer.js";
import { patroniImporter } from "./patroni/importer.js";
import { rabbitmqImporter } from "./rabbitmq/importer.js";
import { outageHistoryFileDetector } from "./recognized/detectHistoryFile.js";
import { sentinelImporter } from "./sentinel/importer.js";
import { terraformImporter } from "./terraform/importer.js";
import { dependencyListImporter } from "./tracing/importer.js";
import { zookeeperImporter } from "./zookeeper/importer.js";

/**
 * The importers of all file formats that describe a cluster. The first to recognize a file parses it, so formats that
 * can embed other programs' settings come first.
 */
export const IMPORTERS: readonly ConfigFileImporter[] = [
  cloudFormationImporter,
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
  nginxImporter,
  kafkaImporter,
  elasticsearchImporter,
  dependencyListImporter,
  outageHistoryFileDetector,
];
