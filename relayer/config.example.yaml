# Every key of a relayer; `npm run relayer -- init` writes a short file with the necessary ones. Commented-out keys show their
# defaults. With an unknown key or an invalid value the relayer does not start. Relative paths start at this file's folder.

# Name of this operator in logs and metrics.
operator: example-operator

# Roles of this process; without any it only answers over HTTP, from the store. An attestor verifies and signs; a deliverer
# collects a quorum and sends.
roles:
  attestor: true
  deliverer: true
  # Keeps the newest states of game channels that players submit, and answers for players who are offline. Needs
  # send and sender.
  # watchtower: false
  # Re-executes every batch of the rollup and signs true ones with the signer's key. Needs signer; with send it also
  # submits a quorum's signatures to the contract. Default: on in an attestor.
  # certifier: true
  # Re-executes every batch of the rollup, proves false ones and takes half of their poster's bond. Needs send and sender;
  # it may run alone, without a signer. Default: on in an attestor with send.
  # challenger: true
  # Orders transactions of layer 2, executes them and posts them in batches. Needs send and sender, whose account is
  # admitted as a sequencer and has paid its bond (relayer doctor checks both).
  # sequencer: false

# Until this is true nothing is sent, and no gas spent. Then this process takes its turns to deliver messages, give seats,
# publish the registry's next epoch, rotate the other gateways to it, and record attendance.
send: false

# Every chain that this process reads. A name has 1 to 32 of a-z, 0-9 and -, and appears in lanes, logs and commands.
# The home chain alone is enough. Without it this process publishes no epoch, records no attendance and has no layer 2.
chains:
  - name: bsc
    # The record that the deployment wrote: it has the chain id, every address and the first blocks.
    deployment: deploy/deployments/bsc.json
    # Endpoints of this chain, each with the name of its operator: several of one operator count as one. BSC's need no trust:
    # see votes. On other chains the relayer signs whatever enough of them agree on, and your deposit is at stake. So a live
    # chain needs two operators, or only your own node:
    #   - { url: http://127.0.0.1:8545, operator: example-operator, own: true }
    # They must serve eth_getProof and eth_getLogs (relayer doctor checks that). For BSC, these two say they do, with a key of
    # your own; BNB Chain's public ones (bnbchain.org, defibit.io, ninicoin.io: one operator) reject eth_getLogs. Replace
    # placeholders in < > and names ending in .example, or the relayer does not start. Local chains accept plain URLs.
    rpcUrls:
      - url: https://nd-123-456-789.p2pify.com/<key>
        operator: chainstack
        # own: false
      - { url: "https://site1.moralis-nodes.com/bsc/<key>", operator: moralis }
    # Number of operators that must agree; default: more than half.
    quorum: 2
    # finalized | safe; latest on local chains only.
    # finality: finalized
    # BSC's finality is verified by its validators' votes, and every answer proven, so that no endpoint is trusted. That begins
    # with the hash of a block that you compared at two independent sources, at most 5 days old: relayer doctor names the block
    # and explains the steps. Without it no role starts on BSC (56, 97); other chains have no such votes. A local chain may have
    # shorter epochs.
    # votes:
    #   trustedBlock: "0xcccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc"
    #   epochLength: 1000
    # Interval between polls for news. Without any, the finalized block is read in each 20th, and at least every ten seconds.
    # pollMs: 450
    # requestTimeoutMs: 5000
    # Blocks per eth_getLogs.
    # logRange: 1000
    # Age of the final block beyond which the relayer is not ready: 60 on BSC, 3600 on other chains, none
    # on local ones.
    # finalWithinSeconds: 60
    # Lowest offer of a transaction per gas, whatever the endpoints suggest: pools reject anything below. Default by chain: 0.05
    # on BSC, 0.1 on its testnet.
    # minGasPriceGwei: 0.05
    # A transaction that costs more per gas waits.
    maxGasPriceGwei: 3
    # The same per blob gas, for a sequencer that posts by blobs. The first offer of a transaction with blobs is at most a quarter of
    # either maximum, since nodes accept a replacement only at twice of each.
    # maxBlobGasPriceGwei: 5
    # Address on this chain that is paid for deliveries to other chains; default: the sender. It withdraws its
    # fees itself: npx hardhat payouts --withdraw
    # payout: "0x…"
  - name: games
    deployment: deploy/deployments/custom.json
    rpcUrls:
      - { url: https://rpc.games.example, operator: games-foundation }
      - { url: https://games.provider.example, operator: provider }
    maxGasPriceGwei: 0.5

# Pairs of chains, both directions; default: the home chain with each other one.
# lanes: [[bsc, games]]

# Settings of certifier, challenger and sequencer.
# rollup:
#   # Interval between polls of the chain.
#   pollMs: 2000
#   # Folder of the re-executed state: one per process. It may be deleted while the process is stopped.
#   directory: data/rollup
#   # Memory for parts of that state. 512 MB hold the state of two million accounts, one million with snapshots.
#   cacheMegabytes: 512
#   # Folder for snapshots of final states, which are served to new nodes; without it there are none.
#   snapshots: data/snapshots
#   snapshotHours: 24
#   # Nodes that serve snapshots, and entries of the queue whose logs no endpoint has any more, besides the
#   # peers below. Their answers are compared with the chain.
#   peers: [https://rollup.example.org]
#   # Address that receives a challenger's rewards; default: the sender.
#   payout: "0x…"
#   # True: a challenger ends a rollup that no sequencer served for a whole window, so that all players can leave.
#   freeze: true
#   # For the role sequencer.
#   sequencer:
#     # Folder of its log: one per sequencer, on a durable disk. A second process on it does not start.
#     directory: data/sequencer
#     # Route of the batches' data: calldata, blobs (EIP-4844), or cheapest, which compares the chain's prices for each batch,
#     # and takes calldata while batches wait, since BSC has blobs in every fifth block only.
#     # Nodes delete blobs after 18 days (BEP-336); calldata stays. With blobs, give the sequencer its own sender:
#     # nodes accept no other transaction of an account while one with blobs waits, nor the other way round.
#     mode: calldata
#     # A batch ends at the first of these limits: transactions, blobs, bytes (default: layer 1's maximum), or age, which
#     # does not count up to 15 seconds while two batches wait for layer 1. Entries are those of layer 1's queue.
#     # A block of BSC has 6 blobs at most, and aims at 3.
#     batch: { transactions: 4096, bytes: 400000, blobs: 3, entries: 512, ageMs: 15000 }
#     # Limits of transactions that wait for execution.
#     mempool: { transactions: 20000, bytes: 8388608 }
#     # Quotas, in parts of layer 1's work clock. While less than half of it is used, and posting takes less than dailyGas a day,
#     # only these limits of each signer and network address bind; beyond that, staked COS decides. Unused time of the last
#     # burstSeconds adds up. Sponsored games, by their numbers, share a quarter of the clock.
#     quotas:
#       signerPercent: 2
#       ipPercent: 25
#       burstSeconds: 10
#       dailyGas: 10000000000
#       sponsored: [1]
#     # Highest stake of a table with less than an hour for a move, whose players trust this sequencer with it: in whole tokens
#     # of 18 decimals, by asset (0 is BNB). In other assets such tables have no stake.
#     fastStakes: [{ asset: 0, stake: 0.01 }]
#     # Transactions a second of one network address (an IPv6 /48 counts as eight), checked before everything else.
#     perIp: 500
#     # Threads that recover signatures.
#     threads: 2
#     # Threads that prove blobs. Without a compiled KZG library for this machine a blob takes a second or two: one thread keeps up
#     # with some 500 transactions a second.
#     kzgThreads: 1
#     # Receipts that are kept in memory.
#     receipts: 200000
#     # Most batches that wait for layer 1; beyond that, transactions are rejected as BUSY.
#     maxUnposted: 64
#     # Bytes of the log between two checkpoints: at a checkpoint transactions wait until the whole state is written.
#     checkpointBytes: 256000000
#     # Set this once after another process has posted with this key: this one continues from the chain, and keeps its acknowledged transactions.
#     takeOver: false

# Key that signs attestations (relayer keys new). Without a password file the relayer asks at the terminal.
# RELAYER_SIGNER_PASSWORD_FILE and RELAYER_SENDER_PASSWORD_FILE replace passwordFile.
# On local chains only: { privateKey: "0x…" }.
signer:
  keystore: keys/signer.json
  passwordFile: keys/signer.password

# Key that pays for transactions; keep no more coins on it than a few days need.
sender:
  keystore: keys/sender.json
  passwordFile: keys/sender.password

# SQLite file of one relayer, or `postgres: postgres://user:password@host:5432/database` (also by DATABASE_URL), which several
# processes of this operator may share. Processes that share the sender have the same roles, and one of them sends.
store:
  sqlite: data/relayer.sqlite

# Address of the HTTP server for attestations, health and metrics; publicUrl is its public URL.
api:
  host: 0.0.0.0
  port: 7400
  publicUrl: https://relayer.example.org
  # In a process without roles: accepts states of channels for the watchtower of another process on the same database.
  # channels: false
  # IP addresses or ranges of reverse proxies in front of this process, such as Caddy.
  # Only their X-Forwarded-For headers count for the limits per network address.
  # proxies: [10.0.0.2]

# Attestation endpoints of other operators: a list, or those announced in the registry, or both.
# An announced one with a private address is asked only if `static` or api.publicUrl names its host.
peers:
  # static: [https://relayer.other.example]
  fromRegistry: true

# trace | debug | info | warn | error
# logLevel: info
