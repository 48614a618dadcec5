# Configuration of the server of the players' pages: `npm run site -- web --config web.yaml`. It has no key. Commented-out keys show
# their defaults. Relative paths start at this file's folder.

# Address of the server. Passkeys belong to a domain for ever: choose it before the first player comes, and put a proxy with
# TLS in front.
# host: 127.0.0.1
# port: 7480

# Folder of the built pages; default: those of this repository (npm run build:web).
# pages: dist

# File that describes the pages' network; read again when it changes.
network: network.example.json

# The sequencer of layer 2. Name this process's IP address in its api.proxies, or all players share the limits of one address.
sequencer: https://layer2.example

# RPC endpoint of layer 1. Pages use a few of its methods, and never get its URL.
endpoint: https://bsc-dataseed.bnbchain.org

# RPC endpoints of the other chains in the network's description, by chain id, such as { 5611: "https://rpc.one.example" }.
# otherChains: {}

# Calls to these endpoints per second and visitor; twenty times as many may come at once.
# callsPerSecond: 20

# Calls per second that reach these endpoints, of all visitors together; twenty times as many may come at once. Half of them are kept for
# visitors who use at most a tenth of their own limit.
# totalCallsPerSecond: 100

# Folder with the tree files of airdrop rounds, read at the start. The page Pledge offers their claims.
# airdrops: rounds

# Service that gives players coins and pays for their claims. Only local networks have one yet.
# sponsor: http://127.0.0.1:7481

# The index behind the explorer (npm run site -- index). Name this process's IP address in its proxies.
# index: http://127.0.0.1:7490

# IP addresses or ranges (172.16.0.0/12) of the reverse proxies in front of this process.
# proxies: []

# trace | debug | info | warn | error
# logLevel: info
