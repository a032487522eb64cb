// The tables that Decide and Buy open with. They are those of `scenarios/recovery` and `scenarios/inventory`.
import type { Cells } from "../../api/tableContents.js";
import type { TableFile } from "./tableFile.js";

const SITE_VMS_CSV = `Name,Folder,Count,vCPUs,Memory (GB),In use (GB)
dc,/infra/directory,2,2,8,80
dns,/infra/network,2,1,2,20
vpn,/infra/network,2,2,4,30
erp-db,/apps/erp,2,16,192,3500
erp-app,/apps/erp,12,8,32,150
erp-interfaces,/apps/erp,6,4,16,200
mes-db,/apps/plant,2,12,96,1200
mes-line,/apps/plant,24,4,8,90
mail,/office/mail,4,8,64,2000
files,/office/files,4,4,16,3000
intranet,/office/web,10,2,8,120
crm,/office/crm,8,4,16,250
warehouse,/analytics,4,16,128,6000
cad,/engineering,30,8,32,700
build,/engineering,48,4,16,250
test,/test,120,2,8,180
`;

const CLUSTER_VMS_CSV = `Name,Type,Count,State,CPUs,Memory (GB),Disk (GB)
esx,host,6,,32,512,
web,vm,48,on,4,8,60
app,vm,36,on,8,24,100
worker,vm,20,on,4,16,80
postgres,vm,6,on,16,96,1200
search,vm,5,on,8,48,800
tools,vm,15,on,2,4,40
old-crm,vm,3,off,4,16,200
`;

const QUOTES_CSV = `Name,Sockets,Cores,Memory (GB),Price,Power (W),Support per year
small,1,24,384,$13500,380,$900
medium,2,48,768,$24000,620,$1600
dense,2,96,1536,$47000,1050,$3100
`;

const toCells = (csv: string): Cells => csv.split("\n").map((line) => line.split(","));

export const EXAMPLE_TIERS: Cells = toCells(`Tier,Match,RTO,RPO,Downtime cost,After,Runs twice
Core,Folder=/infra/*,1h,15m,,,yes
ERP,Folder=/apps/*,4h,15m,$9000/h,Core,no
Office,Folder=/office/*,24h,24h,$1500/h,Core,no
Other,*,4d,48h,$200/h,Core,no`);

export const EXAMPLE_APPLICATIONS: Cells = toCells(`Application,Cost per hour,RTO,RPO,Data size,Depends on
Directory,$0,,,50 GB,
ERP,$30000,15m,5m,2 TB,Directory
Shop,$8000,4h,1h,500 GB,Directory; ERP
Archive,$300,,,20 TB,Directory
Wiki,$20,14d,48h,100 GB,Directory`);

const toFile = (name: string, text: string): TableFile => ({ id: name, name, bytes: new TextEncoder().encode(text) });
const toTypedFile = (name: string, cells: Cells): TableFile => ({ id: name, name, cells });

/** A question that names one of these needs no file for it. */
export const EXAMPLE_FILES: readonly TableFile[] = [
  toFile("example-site.csv", SITE_VMS_CSV),
  toFile("example-vms.csv", CLUSTER_VMS_CSV),
  toFile("example-quotes.csv", QUOTES_CSV),
  toTypedFile("example-tiers.csv", EXAMPLE_TIERS),
  toTypedFile("example-applications.csv", EXAMPLE_APPLICATIONS),
];

export const isExampleFile = (name: string): boolean => EXAMPLE_FILES.some((file) => file.name === name);
