title: What if the daemon rejects its config?
architecture: single
neverWorks: etcd rejects its election timeout
