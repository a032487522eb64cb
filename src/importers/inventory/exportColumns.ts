// The columns that RVTools and Live Optics always write, and that hasim does not read. One that is missing here is only named as unused.

import { lazily } from "../../kernel/memoize.js";
import { type Column, toColumn } from "../tables/columns.js";

const RVTOOLS_VMS = `Config status, DNS Name, Connection state, Guest state, Heartbeat, Consolidation Needed, PowerOn,
  Suspended To Memory, Suspend time, Suspend Interval, Creation date, Change Version, Overall Cpu Readiness, Active Memory, NICs,
  Disks, Total disk capacity, Fixed Passthru HotPlug, min Required EVC Mode Key, Latency Sensitivity, Op Notification Timeout,
  EnableUUID, CBT, Primary IP Address, Network #, Num Monitors, Video Ram, Resource pool, Folder ID, Folder, vApp, DAS protection,
  FT State, FT Role, FT Latency, FT Bandwidth, FT Sec. Latency, Vm Failover In Progress, Provisioned, In Use, Unshared,
  HA Restart Priority, HA Isolation Response, HA VM Monitoring, Boot Required, Boot delay, Boot retry delay, Boot retry enabled,
  Boot BIOS setup, Reboot PowerOff, EFI Secure boot, Firmware, HW version, HW upgrade status, HW upgrade policy, HW target, Path,
  Log directory, Snapshot directory, Suspend directory, Annotation, OS, OS according to the configuration file,
  OS according to the VMware Tools, Customization Info, Guest Detailed Data, VM ID, SMBIOS UUID, VM UUID, UUID, VI SDK Server type,
  VI SDK API Version, VI SDK UUID`;

const RVTOOLS_HOSTS = `Compliance Check State, in Quarantine Mode, vSAN Fault Domain Name, CPU Model, HT Available, HT Active,
  Memory Tiering Type, Console, # NICs, # HBAs, # VMs total, VMs per Core, # vCPUs, vCPUs per Core, vRAM, VM Used memory,
  VM Memory Swapped, VM Memory Ballooned, VMotion support, Storage VMotion support, Current EVC, Max EVC, Assigned License(s),
  ATS Heartbeat, ATS Locking, Current CPU power man. policy, Supported CPU power man., Host Power Policy, ESX Version, Boot time,
  DNS Servers, DHCP, Domain, Domain List, DNS Search Order, NTP Server(s), NTPD running, Time Zone, Time Zone Name, GMT Offset,
  Vendor, Model, Serial number, Service tag, OEM specific string, BIOS Vendor, BIOS Version, BIOS Date, Certificate Issuer,
  Certificate Start Date, Certificate Expiry Date, Certificate Status, Certificate Subject, Object ID`;

const LIVE_OPTICS = `MOB ID, IsRunning, Power State, VM OS, Guest Hostname, Guest IP, Datastore, Date Provisioned, InstanceUUID,
  VMware Tools Version, Provisioned Memory, Consumed Memory, Used Memory (active), Guest VM % Occupancy, Guest VM Disk Capacity,
  Guest VM Disk Used, Virtual Disk Size, Virtual Disk Used, Manufacturer, CPU Description, Number of NICs, Number of HBAs`;

/** Several networks or addresses have a column each. */
const dropNumber = (key: string): string => key.replace(/\d+$/, "");

const getStandardKeys = lazily(() => {
  const headers = [RVTOOLS_VMS, RVTOOLS_HOSTS, LIVE_OPTICS].flatMap((list) => list.split(","));
  return new Set(headers.map((header) => toColumn(header, 0).key));
});

/** Whether a column of an export is the tool's own, in any unit. RVTools' option -DBColumnNames marks those with the name of their sheet. */
export const isExportColumn = ({ header, key }: Column): boolean =>
  /^v(?:Info|Host)(?![ _-])/.test(header) || getStandardKeys().has(dropNumber(key));
