# Configuration of an index: `npm run site -- index --config index.yaml`. It has no key. Commented-out keys show their defaults.
# Relative paths start at this file's folder.

# host: 127.0.0.1
# port: 7490

# IP addresses or ranges (172.16.0.0/12) of the reverse proxies in front of this process, the pages' server among them.
# proxies: []

# Requests a second from one network address; ten times as many may come at once.
# requestsPerSecond: 20

# Chains, their order and their contracts belong to a store: after a change, give the index a new store.
chains:
  - name: bsc
    # The record that the deployment wrote.
    deployment: deployments/bsc.json
    # They must serve eth_getLogs from the deployment on, and eth_getProof for "prove it".
    endpoints:
      - { url: https://one.example, operator: one }
      - { url: https://two.example, operator: two }
    # Operators that must agree on blocks and logs; default: more than half.
    # quorum: 2
    # finality: finalized
    # logRange: 1000
    # requestTimeoutMs: 5000
    # Addresses of lockboxes. Tokens of the factory are found without help.
    # lockboxes: []
    # Blocks between two validator sets on a chain with BSC's votes; default: 1000 on BSC, no votes elsewhere.
    # epochLength: 1000

# Any number of processes may share { postgres: <url> }.
# store: { sqlite: index.sqlite }

# False for a process that only answers, from a store that others fill.
# follow: true

# Folder for layer 2's re-executed state; each following process needs its own.
# directory: data/index

# pollMs: 1000

# Days for which a batch can be re-executed in a browser.
# replayDays: 8

# Days for which layer 2's transactions are kept. Accounts, balances, batches and the chains' events stay.
# layer2Days: 30

# Relayers that are asked for their published signatures. With fromRegistry, validators choose which URLs this process requests.
# peers: { static: [], fromRegistry: false }

# logLevel: info
