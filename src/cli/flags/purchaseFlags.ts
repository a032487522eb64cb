import type { Argv } from "yargs";
import { booleanFlag, stringFlag } from "./flagHelpers.js";
import { POWER_PRICE_HELP } from "./hostFlag.js";

const HOSTS = "Hosts:";
const PURCHASE = "Purchase:";

const PURCHASE_FLAGS = {
  overcommit: stringFlag(
    HOSTS,
    "Number of vCPUs per physical core. Default: {hosts.overcommit} for the VMs of an inventory.",
  ),
  "memory-overcommit": stringFlag(
    HOSTS,
    "Configured memory of the VMs per unit of a host's memory, such as 1.25. Default: 1.",
  ),
  "host-overhead": stringFlag(
    HOSTS,
    "What each host needs for itself, such as 10%, cores=4,memory=32GB, or the reserve of gke, eks or aks. Default: {hosts.overhead} for the VMs of an inventory.",
  ),
  storage: stringFlag(
    HOSTS,
    "Where the data is: on an array (san, nas), or on the hosts (ceph, vsan, s2d, zfs, nutanix). A layout may follow, as in vsan,raid5: copies=3, raid5, raid6 or data+parity such as 8+2. For one cluster, its shared storage. Default: on the hosts if the quote has storage.",
  ),
  "array-price": stringFlag(
    PURCHASE,
    "Price of the storage array for the hosts of an inventory, such as '$45k', or 0 if you own it.",
  ),
  "measured-use": booleanFlag(
    HOSTS,
    "Size the VMs of an inventory by their measured use instead of their configuration.",
  ),
  host: stringFlag(
    PURCHASE,
    "A model to buy, such as 'cores=64,memory=1TB,price=$34k', or with price=$2.10/h to rent. Further keys: name, sockets, ghz, gpus, pods, storage, power, support, array. Can be repeated.",
  ),
  budget: stringFlag(
    PURCHASE,
    "The most that the first order may cost, such as '$300k', or the hosts in a year, such as '$80k/y'. A quote that fits is preferred.",
  ),
  quotes: stringFlag(
    PURCHASE,
    "A .csv or .xlsx table of models to choose from, with their sizes and prices. Can be repeated.",
  ),
  model: stringFlag(PURCHASE, "Buy this one of the quotes, by its name, instead of the best."),
  owned: stringFlag(
    PURCHASE,
    "Hosts that stay in service: all, a number of the quoted model, or count=4,cores=32,memory=512GB. Default: none with a quote, otherwise all.",
  ),
  license: stringFlag(
    PURCHASE,
    "Price per core, socket, host, VM or vCPU, once or per year, such as '$350/core/y,min=16' or 'backup=$90/vm/y,for=prod*'. Repeat it for each license. Default for an inventory: list prices; none leaves them out.",
  ),
  "extra-cost": stringFlag(
    PURCHASE,
    "A further line of the bill for an inventory, once or per year, such as 'switches=$12k' or 'monitoring=$3k/y'. Can be repeated.",
  ),
  "power-price": stringFlag(PURCHASE, POWER_PRICE_HELP),
  delivery: stringFlag(PURCHASE, "Time from an order until its hosts serve. Default: {hosts.delivery}."),
  "order-every": stringFlag(PURCHASE, "Group later orders by year (the default) or quarter."),
};

export const LOAD_UNIT_FLAG = {
  "load-unit": stringFlag("Input:", "What the values of a load history are: count, counter, /s, /min, /h or /d."),
};

/** Adds the flags that describe hosts and their purchase: all of them, or only those in `names`. */
export const withPurchaseFlags = <T>(yargs: Argv<T>, names = Object.keys(PURCHASE_FLAGS)): Argv<T> =>
  yargs.options(Object.fromEntries(Object.entries(PURCHASE_FLAGS).filter(([name]) => names.includes(name)))) as Argv<T>;
