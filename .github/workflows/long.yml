name: Long tests
on:
  schedule:
    - cron: '17 2 * * 0'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  list:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - id: list
        shell: bash
        run: |
          parts=$(bash .ci/long --list | jq -cnR '[inputs]')
          echo "parts=$parts" >> "$GITHUB_OUTPUT"
  part:
    name: ${{ matrix.part }}
    needs: list
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    # .ci/software installs packages of Debian 12. Tests create network namespaces and mount small file systems.
    container:
      image: node:20-bookworm
      options: --init --privileged --shm-size 2g
    steps:
      - uses: actions/checkout@v4
        with:
          # Tests build earlier releases from the history.
          fetch-depth: 0
          persist-credentials: false
      - name: Give the checkout to the user of the container
        run: chown -R root:root .
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: npm ci
      - run: npm run long -- "$PART"
        env:
          PART: ${{ matrix.part }}
          ZKTUNE_TEST_RELEASES: all
