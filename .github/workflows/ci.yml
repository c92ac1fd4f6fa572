name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * 6"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # Every push and pull request gets the usual stages. A weekly or manual run gets the others, on seeds of its own.
  check:
    runs-on: ubuntu-24.04
    # .ci/run installs Debian's packages, which takes root. Chaos tests make network namespaces.
    container:
      image: debian:12
      options: --privileged
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        stage: >-
          ${{ fromJSON((github.event_name == 'push' || github.event_name == 'pull_request')
            && '["quick", "long", "others"]'
            || '["bare-quick", "bare-long", "units", "laws", "parts", "system", "platforms", "others", "chaos", "hosts"]') }}
    steps:
      - name: Install what the actions and .NET need
        run: apt-get update && apt-get install -y bzip2 ca-certificates curl git libicu72 procps python3
      - uses: actions/checkout@v4.2.2
      - name: Trust the checkout, which another user owns
        run: git config --system --add safe.directory '*'
      - uses: actions/setup-dotnet@v4.3.1
        with:
          global-json-file: global.json
      - uses: actions/setup-node@v4.4.0
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v2.0.5
        with:
          init-shell: none
      - name: Choose new seeds
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: echo "TASKSWARM_FIRST_SEED=${{ github.run_number }}0000" >>"$GITHUB_ENV"
      - run: .ci/run first-run ${{ matrix.stage }}
