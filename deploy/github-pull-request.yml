# Comments on each pull request with the change in downtime and cost. Put it in .github/workflows/, and replace
# OWNER/hasim@COMMIT with the repository that you got hasim from and a commit or tag of it.
name: hasim
on: pull_request
permissions: {contents: read, pull-requests: write}
concurrency:
  group: hasim-${{ github.ref }}
  cancel-in-progress: true
jobs:
  downtime:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with: {node-version: 22}
      - uses: OWNER/hasim@COMMIT
        with:
          fail-on: missed-target
