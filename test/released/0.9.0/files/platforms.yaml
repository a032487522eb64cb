title: Which platform fails over sooner?
compare: {platforms: [patroni, pacemaker]}
sites: 2
