# A report is computed every night on one server and must be ready in the morning.
#
# A batch job needs less availability than a service. Five hours of work have an eight-hour window, so an outage matters only if
# it happens at night and lasts three hours. The server has five outages a year, and the report is late once in a century.
# Try: deadline: 5.25h (late once in fifty years), repair: 3d, or every: 1h with takes: 55min.
#
# Sources: the presets (hasim models). The report's run time is an example.
title: How often is the nightly report late?
architecture: single
batch: {every: 1d, takes: 5h, deadline: 8h}
objectives: {compliance: 80%}
