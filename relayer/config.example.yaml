# Example relayer configuration that documents every setting of a validator. To generate a short file with only the
# necessary settings, use the `relayer init` command. Add `--role deliverer` for a relayer that only delivers messages.
#
# A sequencer normally runs as part of a site, so its settings are in services/config.example.yaml. To run one in a
# relayer instead, see docs/specification/relayer.md#sequencer-settings.
#
# Commented-out keys show their default values, or an example if they start with "e.g.". Relative paths are resolved
# against this file's directory. The relayer does not start if a key is unknown or a value is invalid.
#
# Paths that start with docs/ or services/ are in the folder of COS GameNet, which is node_modules/cos-gamenet if you
# use its npm package.

# Name of this operator in logs and metrics.
operator: example-operator

# Roles that this process performs. A process without roles only serves the HTTP API from its database.
roles:
  # Verifies cross-chain messages and signs their lane headers. The default is false.
  attestor: true
  # Collects a quorum of signatures and delivers the messages to their target chain. This role needs no stake and no
  # `signer`, so it can run on its own. The default is false.
  deliverer: true
  # Stores the latest channel states that players submit, and responds to disputes for players who are offline. Requires
  # `send` and `sender`.
  # watchtower: false
  # Re-executes every rollup batch and signs the valid ones. Requires `signer`. If `send` is true, it also submits a
  # quorum of signatures to the rollup contract. Enabled by default for an attestor that has the home chain.
  # e.g. certifier: true
  # Re-executes every rollup batch and submits fraud proofs against invalid ones, which earns half of the poster's bond.
  # Requires `send` and `sender`, but not `signer`, so it can run on its own. Enabled by default for an attestor that
  # has the home chain, if `send` is true.
  # e.g. challenger: true

# The relayer sends no transactions and spends no gas until this is true. A deliverer then takes turns with the other
# validators to deliver messages, move standby validators into the active set, publish new signer sets (epochs), relay
# them to the other chains' gateways, and record liveness checks.
send: false

# The relayer always stores evidence of validators' misbehavior and raises an alert. If this is true, it also submits
# the proof, which gets the validator slashed. It pays the gas, receives no reward, and never reports its own validator.
# Requires `send`, `sender`, the home chain, and the deliverer, certifier or challenger role. Enabled by default for an
# attestor or a certifier that sends on the home chain. Any other relayer could report its own operator.
# e.g. submitEvidence: true

# The chains that this process reads. The home chain alone is enough. Without the home chain, the process publishes no
# epochs, records no liveness checks and cannot run the layer 2 roles.
chains:
  # The name identifies the chain in `lanes`, logs and commands. Use 1 to 32 lowercase letters, digits and hyphens.
  - name: bsc
    # Path of the deployment file, which contains the chain ID, the contract addresses and their deployment blocks.
    deployment: deploy/deployments/bsc.json
    # RPC endpoints of this chain. Local chains also accept plain URLs.
    #
    # On BSC, the relayer verifies all data and trusts no endpoint (see `votes`). On other chains, it signs whatever a
    # quorum of providers agrees on, so false data can get your validator slashed. A live chain other than BSC therefore
    # requires at least two providers, or only your own nodes.
    #
    # The endpoints must serve eth_getLogs, and eth_getProof by block number, which `relayer doctor` checks. The two
    # providers in the example document both for BSC and require an account, but neither has been tried on the public
    # testnet or on mainnet. See docs/guides/deploy/rpc-providers.md. The relayer does not start until you replace the
    # placeholders in angle brackets and the host names that end in .example.
    # - url: URL of the endpoint.
    # - operator: Name of the RPC provider. All endpoints of one provider count once toward the quorum.
    # - own: Marks your own node, as in { url: http://127.0.0.1:8545, operator: example-operator, own: true }. The
    #   default is false.
    rpcUrls:
      - { url: https://go.getblock.io/<key>, operator: getblock }
      - { url: https://your-endpoint.bsc.quiknode.pro/<key>, operator: quicknode }
    # Number of RPC providers that must agree. Defaults to more than half of them.
    quorum: 2
    # Block tag that counts as final, either `finalized` or `safe`. Local chains also accept `latest`. A validator must
    # use `finalized` on a home chain whose votes it does not verify, because a reorg there would get it slashed.
    # finality: finalized
    # Settings of the light client, which verifies BSC's finality from the votes of BSC's own validators. No role starts
    # on BSC or its testnet without them. Omit them on other chains, which have no such votes.
    # - trustedBlock: Hash of the block from which verification starts. It must be at most five days old, and you must
    #   check it against two independent sources. `doctor` tells you which block to use and how to check it.
    # - epochLength: Number of blocks in a BSC epoch. Change it only for a local chain.
    # e.g. votes:
    #   trustedBlock: "0xcccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc"
    #   epochLength: 1000
    # Hard forks in addition to the built-in ones. An entry ends the warnings about an unknown fork. See
    # docs/guides/operate/hard-forks.md. Empty by default.
    # - name: Name of the fork. It overrides a built-in fork with the same name.
    # - time: Activation time, in Unix seconds.
    # - epochLength: Number of blocks in an epoch. Give it only if the fork changes it.
    # - voteInterval: Validators vote once in this many blocks. Give it only if the fork changes it.
    # e.g. forks: [{ name: Example, time: 1900000000, epochLength: 2000, voteInterval: 2 }]
    # Stops verifying BSC's votes, and trusts a quorum of RPC providers as on other chains. Use this only while a hard
    # fork keeps the light client from working. It requires two providers, or only your own nodes.
    # quorumFallback: false
    # Shortest interval between two reads of the chain, in milliseconds. Set it to about the chain's block time. A
    # validator looks for new contract events every 12 intervals or 5.4 seconds, whichever is shorter, but at most once
    # per interval.
    # pollMs: 450
    # How long an acknowledgment to this chain may wait for others, in milliseconds. One that reports a failure does not
    # wait. Defaults to 60000, which is also the maximum, and to 250 on local chains.
    # e.g. ackDelayMs: 60000
    # Timeout of an RPC request, in milliseconds.
    # requestTimeoutMs: 5000
    # Maximum number of blocks in one eth_getLogs request. The relayer asks for fewer if a provider has a lower limit.
    # logRange: 1000
    # Minimum gas price in gwei. It applies even if the endpoints suggest less, because transaction pools reject lower
    # prices. Defaults to 0.05 on BSC, 0.1 on its testnet, and no minimum on other chains.
    # e.g. minGasPriceGwei: 0.05
    # Maximum gas price in gwei. Transactions wait while the price is higher. The default is 5.
    maxGasPriceGwei: 3
    # Address on this chain that earns the fees for delivering this chain's messages to other chains. Defaults to the
    # sender account. Withdraw the fees from that account with the task `payouts --withdraw`.
    # e.g. payout: "0x…"
    # The relayer reports that it is not ready if the latest finalized block is older than this many seconds. Defaults
    # to 60 on BSC and 3600 on other chains. Local chains have no limit by default.
    # e.g. finalWithinSeconds: 60
  - name: games
    deployment: deploy/deployments/custom.json
    rpcUrls:
      - { url: https://rpc.games.example, operator: games-foundation }
      - { url: https://games.provider.example, operator: provider }
    maxGasPriceGwei: 0.5

# Pairs of chains between which messages are relayed, in both directions. By default, the home chain is paired with
# every other chain.
# e.g. lanes: [[bsc, games]]

# Settings of the layer 2 roles, such as the certifier and the challenger.
rollup:
  # Shortest interval between two reads of the rollup contract, in milliseconds.
  pollMs: 2000
  # Directory of the re-executed layer 2 state. Each process needs its own. You can delete it while the process is
  # stopped, because the state is rebuilt at the next start.
  # directory: data/rollup
  # Size of the in-memory cache for the layer 2 state, in megabytes. 512 MB holds about one million accounts, or two
  # million if snapshots are disabled. The rest of the state overflows into a temporary file in `directory`.
  # cacheMegabytes: 512
  # Directory for snapshots of the final state, from which new nodes start instead of executing all history. The two
  # newest are retained. Each process needs its own directory. If you set this to false, no snapshots are written, and
  # L1 queue entries are never pruned.
  # snapshots: data/snapshots
  # Interval between snapshots, in hours.
  # snapshotHours: 24
  # Nodes to ask, in addition to the top-level `peers`, for snapshots and for L1 queue entries whose logs the RPC
  # endpoints no longer have. Their responses are verified against the chain. Empty by default.
  # e.g. peers: [https://rollup.example.org]
  # Address that receives the challenger's rewards. Defaults to the sender account.
  # e.g. payout: "0x…"
  # Whether the challenger freezes the rollup as soon as the contract allows it, which is once the sequencer has been
  # overdue for a whole challenge period. Freezing is permanent, and lets all players withdraw on layer 1.
  # freeze: true

# Key that signs lane headers, signer rotations and batch certificates. Create it with `relayer keys new`. Without a
# password file, the relayer prompts for the password. The environment variable RELAYER_SIGNER_PASSWORD_FILE overrides
# `passwordFile`.
# - keystore: Path of an encrypted JSON keystore.
# - passwordFile: Path of a file with the keystore's password.
# - rpc: URL of a remote signer that holds the key instead of a keystore. A signer signs transactions for one chain, so
#   a sender on several chains takes one URL per chain ID, as in { 56: <URL>, 204: <URL> }. See
#   docs/guides/operate/remote-signers.md. An example is https://signer.example.
# - address: Address of the key in the remote signer. Write such a key as { rpc: <URL>, address: "0x…" }.
# - timeoutMs: Timeout of a request to the remote signer, in milliseconds. The default is 10000.
# - tls: The certificates for the connection to the remote signer.
#   - caFile: PEM file of a private certificate authority. An example is keys/web3signer.crt.
#   - certificateFile: PEM file of a client certificate. An example is keys/client.crt.
#   - keyFile: PEM file of the client certificate's key. An example is keys/client.key.
# - privateKey: A raw key, written as { privateKey: "0x…" }. Only local chains accept it.
signer: { keystore: keys/signer.json, passwordFile: keys/signer.password }

# The key that replaces `signer` during a key rotation, in any of the same forms. The relayer uses each of the two keys
# for the epochs that contain it. `relayer status` says when the old key can be removed.
# e.g. nextSigner: { keystore: keys/signer-2.json, passwordFile: keys/signer-2.password }

# Key that sends transactions and pays for their gas, in any of the forms of `signer`. Keep only enough funds in this
# account for a few days. The environment variable RELAYER_SENDER_PASSWORD_FILE overrides `passwordFile`.
sender: { keystore: keys/sender.json, passwordFile: keys/sender.password }

# The relayer's database. The default is { sqlite: relayer.sqlite }.
# - sqlite: Path of a SQLite file, which serves one process.
# - postgres: URL of a database that several of your processes can share, instead of `sqlite`. You can also set
#   DATABASE_URL. Processes that share a sender account must have the same roles, and only one of them sends at a time.
#   A connection to another host uses verified TLS. For a private certificate authority, add
#   `?sslrootcert=keys/database-ca.pem` to the URL. An example is postgres://user:password@host:5432/database.
store: { sqlite: data/relayer.sqlite }

# The HTTP server for signatures, health checks and metrics.
api:
  # IP address to listen on. The default is 127.0.0.1.
  host: 0.0.0.0
  # Port to listen on.
  port: 7400
  # URL at which other validators reach this server.
  publicUrl: https://relayer.example.org
  # Lets a process without roles accept channel states for the watchtower of another process on the same database.
  # channels: false
  # IP addresses or CIDR ranges of the reverse proxies in front of this process, such as nginx. The rate limits per IP
  # address use the X-Forwarded-For header only if it comes from one of these. Empty by default.
  # e.g. proxies: [10.0.0.2]

# The relayers of other validators, from which signatures are fetched. You can combine both settings.
peers:
  # Fixed list of URLs. Empty by default.
  # e.g. static: [https://relayer.other.example]
  # Whether to use the public URLs in the validator registry. A URL that resolves to a private IP address is used only
  # if its host also appears in `static`, or in a relayer's `api.publicUrl`. The default is false.
  fromRegistry: true

# Minimum level of log messages, which is trace, debug, info, warn or error.
# logLevel: info
