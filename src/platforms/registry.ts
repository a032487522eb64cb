import type { z } from "zod";
import { akka } from "./akka.js";
import { awsAlb } from "./awsAlb.js";
import { cassandra } from "./cassandra.js";
import { ceph } from "./ceph.js";
import { cloudNativePg } from "./cloudNativePg.js";
import { cockroachdb } from "./cockroachdb.js";
import { consul } from "./consul.js";
import { corosync } from "./corosync.js";
import { elasticsearch } from "./elasticsearch.js";
import { etcd } from "./etcd.js";
import { galera } from "./galera.js";
import { haproxy } from "./haproxy.js";
import { innodbCluster } from "./innodbCluster.js";
import { kafka } from "./kafka.js";
import { keepalived } from "./keepalived.js";
import { kubernetes } from "./kubernetes.js";
import { mongodb } from "./mongodb.js";
import { nats } from "./nats.js";
import { nginx } from "./nginx.js";
import { nomad } from "./nomad.js";
import { nomadServers } from "./nomadServers.js";
import { orchestrator } from "./orchestrator.js";
import { pacemaker } from "./pacemaker.js";
import { patroni } from "./patroni.js";
import { pgAutoFailover } from "./pgAutoFailover.js";
import type { ClusterSoftware } from "./platform.js";
import { proxmox } from "./proxmox.js";
import { rabbitmq } from "./rabbitmq.js";
import { aurora, rds } from "./rds.js";
import { redisCluster } from "./redisCluster.js";
import { repmgr } from "./repmgr.js";
import { sentinel } from "./sentinel.js";
import { serf } from "./serf.js";
import { sqlServer } from "./sqlServer.js";
import { vault } from "./vault.js";
import { vsphere } from "./vsphere.js";
import { windows } from "./windows.js";
import { zookeeper } from "./zookeeper.js";

/** All supported platforms, in the order in which they are listed to users. */
const ALL = [
  ...[etcd, consul, zookeeper, kafka, mongodb, vault, nomadServers, elasticsearch, rabbitmq, nats, cockroachdb],
  ...[patroni, repmgr, innodbCluster, galera, sentinel, redisCluster, cassandra],
  ...[keepalived, corosync, pacemaker, windows, vsphere, kubernetes, nomad, akka, serf],
  ...[pgAutoFailover, cloudNativePg, sqlServer, orchestrator, ceph, proxmox],
  ...[haproxy, nginx, awsAlb],
  ...[rds, aurora],
] as const;

type Known = (typeof ALL)[number];

export type Platform = Known["name"];

/** Platform definitions by their `--platform` name. */
export const PLATFORMS = Object.fromEntries(ALL.map((one) => [one.name, one])) as unknown as {
  readonly [One in Known as One["name"]]: One;
};

/** The aliases of each platform, keyed by its name. */
export const OTHER_NAMES = Object.fromEntries(ALL.map(({ name, otherNames = [] }) => [name, otherNames]));

/**
 * Returns a platform's definition without the type of its settings. The caller must pass that platform's own settings.
 */
export const platformNamed = (name: Platform): ClusterSoftware<Platform, z.ZodObject, object> => PLATFORMS[name];
