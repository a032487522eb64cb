# Storage that nodes work on together: what of it fails, how it is rebuilt, and what stands in front of it.
storage:
  restore: {value: {lognormal: {mean: 12h, sigma: 0.6}}, low: {lognormal: {mean: 4h, sigma: 0.6}}, high: {lognormal: {mean: 48h, sigma: 0.6}}, grade: assumed, source: "8 TB at 200 MB/s are 11 h; say restore for another size"}
  down:
    every: {value: 90d, low: 1y, high: 30d, grade: assumed, source: "a host reboots for updates or after a crash; Google's servers did so twice a year at least"}
    lasts: {value: {lognormal: {mean: 10min, sigma: 0.7}}, low: {lognormal: {mean: 3min, sigma: 0.7}}, high: {lognormal: {mean: 1h, sigma: 0.7}}, grade: assumed, source: "reboot of a server full of disks, and its daemons"}
  local:
    units: {value: 1, grade: assumed, source: "one disk in the server"}
    survives: {value: 0, grade: assumed, source: "nothing but a backup is left when it fails"}
    life: {value: 64y, low: 123y, high: 44y, grade: measured, source: "Backblaze Drive Stats - 1.57 % of disks a year in 2024; 0.81 % in Q2 2020, 2.28 % in Q2 2023; 1.69 % over 465 million drive-days"}
    rebuild: {value: 12h, low: 4h, high: 48h, grade: assumed, source: "replaced, and read back from the backup"}
    rebuilds: {value: 1, grade: assumed, source: "one at a time"}
    unreadable: {value: 0%, grade: assumed, source: "there is no second copy to read"}
  raid:
    units: {value: 8, grade: assumed, source: "a shelf of eight disks"}
    survives: {value: 2, grade: assumed, source: "RAID 6: two parities"}
    out: {value: immediate, grade: assumed, source: "a controller that misses a disk rebuilds on the spare at once"}
    life: {value: 64y, low: 123y, high: 44y, grade: measured, source: "Backblaze Drive Stats - 1.57 % of disks a year in 2024; 0.81 % in Q2 2020, 2.28 % in Q2 2023; 1.69 % over 465 million drive-days"}
    rebuild: {value: 30h, low: 12h, high: 72h, grade: assumed, source: "16 TB at 150 MB/s, with a spare in place"}
    rebuilds: {value: 1, grade: assumed, source: "one at a time"}
    unreadable: {value: 1%, low: 0.1%, high: 10%, grade: assumed, source: "unreadable sectors of 1 in 10^15 to 10^14 bits, scrubbed monthly"}
  san:
    units: {value: 24, grade: assumed, source: "an array of 24 disks"}
    survives: {value: 2, grade: assumed, source: "RAID 6: two parities"}
    out: {value: immediate, grade: assumed, source: "a controller that misses a disk rebuilds on the spare at once"}
    life: {value: 64y, low: 123y, high: 44y, grade: measured, source: "Backblaze Drive Stats - 1.57 % of disks a year in 2024; 0.81 % in Q2 2020, 2.28 % in Q2 2023; 1.69 % over 465 million drive-days"}
    rebuild: {value: 24h, low: 8h, high: 72h, grade: assumed, source: "a hot spare in place, under load"}
    rebuilds: {value: 1, grade: assumed, source: "one at a time"}
    unreadable: {value: 0.1%, low: 0.01%, high: 1%, grade: assumed, source: "scrubbed weekly by the array"}
    head:
      life: {value: 20y, low: 50y, high: 5y, grade: assumed, source: "both controllers at once: firmware, a person, power"}
      repair: {value: {lognormal: {mean: 4h, sigma: 0.8}}, low: {lognormal: {mean: 1h, sigma: 0.8}}, high: {lognormal: {mean: 12h, sigma: 0.8}}, grade: assumed, source: "support with a technician on site in 4 hours"}
  nas:
    units: {value: 8, grade: assumed, source: "a shelf of eight disks"}
    survives: {value: 2, grade: assumed, source: "RAID 6: two parities"}
    out: {value: immediate, grade: assumed, source: "a controller that misses a disk rebuilds on the spare at once"}
    life: {value: 64y, low: 123y, high: 44y, grade: measured, source: "Backblaze Drive Stats - 1.57 % of disks a year in 2024; 0.81 % in Q2 2020, 2.28 % in Q2 2023; 1.69 % over 465 million drive-days"}
    rebuild: {value: 30h, low: 12h, high: 72h, grade: assumed, source: "16 TB at 150 MB/s, with a spare in place"}
    rebuilds: {value: 1, grade: assumed, source: "one at a time"}
    unreadable: {value: 1%, low: 0.1%, high: 10%, grade: assumed, source: "unreadable sectors of 1 in 10^15 to 10^14 bits, scrubbed monthly"}
    head:
      life: {value: 1y, low: 3y, high: 6w, grade: assumed, source: "one server with one system: hangs and updates"}
      repair: {value: {lognormal: {mean: 10min, sigma: 0.8}}, low: 2min, high: {lognormal: {mean: 1h, sigma: 0.8}}, grade: assumed, source: "a reboot, and 90 s of grace of NFSv4 until locks are back"}
  ceph:
    units: {value: 3, grade: vendor, source: "Ceph documentation - osd_pool_default_size 3; a unit is a failure domain here, a host or a rack"}
    survives: {value: 2, grade: vendor, source: "Ceph documentation - three copies"}
    margin: {value: 1, grade: vendor, source: "Ceph documentation - min_size 2 of 3 copies, k + 1 of k + m: a write is on one unit more than it is read from"}
    out: {value: 600s, low: 5min, high: 1h, grade: vendor, source: "Ceph documentation - mon_osd_down_out_interval 600 s; Google File System waited 15 min"}
    life: {value: 5y, low: 15y, high: 2y, grade: assumed, source: "a host of disks out for longer than mon_osd_down_out_interval"}
    rebuild: {value: 6h, low: 1h, high: 24h, grade: measured, source: "measured in a public pilot - 16.7 TB of a node re-protected in about 6 h, after 600 s from down to out"}
    rebuilds: {value: unlimited, grade: vendor, source: "Ceph documentation - every placement group recovers by itself"}
    unreadable: {value: 0.01%, low: 0.001%, high: 0.1%, grade: assumed, source: "deep scrubs every week"}
  glusterfs:
    units: {value: 3, grade: vendor, source: "Gluster documentation - replica 3"}
    survives: {value: 2, grade: vendor, source: "Gluster documentation - replica 3"}
    margin: {value: 1, grade: vendor, source: "Gluster documentation - cluster.quorum-type auto with replica 3: writes need two bricks"}
    life: {value: 5y, low: 15y, high: 2y, grade: assumed, source: "a server of a brick lost for good"}
    rebuild: {value: 24h, low: 6h, high: 72h, grade: assumed, source: "self-heal of a brick of some TB"}
    rebuilds: {value: 1, grade: assumed, source: "one brick at a time"}
    unreadable: {value: 0.1%, low: 0.01%, high: 1%, grade: assumed, source: "no scrub unless it is switched on"}
corruption:
  every: {value: 5y, low: 20y, high: 1y, grade: assumed, source: "a deletion or a bad release that reaches the data; operators and software begin most outages (Uptime 2024, Oppenheimer 2003)"}
  found: {value: {lognormal: {mean: 30min, sigma: 1}}, low: {lognormal: {mean: 5min, sigma: 1}}, high: {lognormal: {mean: 8h, sigma: 1}}, grade: assumed, source: "users complain, somebody looks"}
  restore: {value: {lognormal: {mean: 6h, sigma: 0.6}}, low: {lognormal: {mean: 1h, sigma: 0.6}}, high: {lognormal: {mean: 24h, sigma: 0.6}}, grade: assumed, source: "the copy is chosen, read back and checked"}
