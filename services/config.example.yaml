# Example site configuration that documents every setting. To generate a short file with only the necessary settings,
# use the `site init` command.
#
# The file has three parts: common settings, optional features and tuning. A section that has both common and tuning
# keys lists its common keys first. Only `chains`, `sequencer` and `sponsor` are required.
#
# Commented-out keys show their default values, or an example if they start with "e.g.". The example of each service's
# port is its default. Amounts are in BNB, not wei. Relative paths are resolved against this file's directory.
#
# Paths that start with docs/ are in the folder of COS GameNet, which is node_modules/cos-gamenet if you use its npm
# package.

# ======================================================================================================================
# Common settings
#
# Review these when you set up a site. See docs/guides/operate/host-site.md.
# ======================================================================================================================

# Name of the site in the web app. Defaults to the name of the home chain.
# e.g. name: My arcade

# The origin at which players reach the site, which is required on a live chain. The sequencer probes it, and suspends
# timeouts while it is unreachable.
# e.g. origin: https://play.example

# The origin that serves game boards and uploaded files. It must have its own registrable domain, so a subdomain of
# `origin` is not enough. Without it, the site serves only its sample games. See
# docs/guides/operate/host-site.md#serve-user-content-from-a-second-domain.
# e.g. filesOrigin: https://play-files.example

# File with the secret that signs client tokens and seat tokens. It is created if it does not exist. The reverse proxy
# needs the same secret, and so do all sites that share an origin. The default is `token-secret` in `directory`.
# e.g. tokenSecretFile: keys/token-secret

# Account that can define and sell the sample games' items with `cos-gamenet items`. This setting is applied only on the
# first start, when the games are registered. After a later change, `run` and `doctor` say how to apply it.
# e.g. shopkeeper: "0x1111111111111111111111111111111111111111"

# Restrictions on wagers. See docs/guides/operate/host-site.md#restrict-wagers.
# - enabled: Set this to false to offer only free tables. The lobby and this site's sequencer then reject every wager.
# - minimumAge: Players must confirm that they have reached this age before their first wager.
# e.g. wagers: { enabled: true, minimumAge: 18 }

# Links in the web app's footer.
# - terms: URL of your terms of use.
# - contact: An email address or a URL.
# - developerGuide: URL of the guide for game developers. Without it, the footer links to a section of the help page.
# - source: URL of the source code. Without it, the footer links to a section of the help page.
# e.g. links: { terms: https://example.com/terms, contact: help@example.com }

# The keeper, which forwards game revenue, executes scheduled savings payments and passed governance proposals, and
# submits ballots in secret polls. `site init` creates it, and `site add-keeper` adds it to an existing site.
# - sender: The keeper's key. Do not use it for anything else, including another site's keeper.
# - port: Port to listen on. Its default is counted from `web.port`. An example is 7487.
# e.g. keeper: { sender: { keystore: keys/keeper.json, passwordFile: keys/keeper.password } }

# Relayers from which snapshots and signatures are fetched. With `fromRegistry`, this machine sends requests to URLs
# that the validators choose. It is true only if you omit `peers`, or set it there.
# - static: Fixed list of URLs.
# - fromRegistry: Whether to use the public URLs in the validator registry. A URL that resolves to a private IP address
#   is used only if its host also appears in `static`, or in a relayer's `api.publicUrl`. The default is false.
# peers: { static: [], fromRegistry: true }

# The home chain, followed by any remote chains that the wallet's bridge supports. Each entry also accepts all chain
# settings of relayer/config.example.yaml. You can add chains and lockboxes at any time.
chains:
  # The name identifies the chain in `lanes`, logs and commands. Use 1 to 32 lowercase letters, digits and hyphens.
  - name: bsc
    # Path of the deployment file, which contains the chain ID, the contract addresses and their deployment blocks.
    deployment: deploy/deployments/bscTestnet.json
    # RPC endpoints of this chain. With only one RPC provider, its outage stops all games, and `doctor` warns. The
    # indexer needs a majority of the providers, so it takes three to keep it running too. That majority must serve
    # eth_getLogs, and at least one provider must serve eth_getProof by block number.
    # docs/guides/deploy/rpc-providers.md lists providers that document both. None of them has been tried on the public
    # testnet.
    # - url: URL of the endpoint.
    # - operator: Name of the RPC provider. All endpoints of one provider count once toward the quorum.
    # - own: Marks your own node, as in { url: http://127.0.0.1:8545, operator: example-operator, own: true }. The
    #   default is false.
    rpcUrls: [https://rpc.one.example, https://rpc.two.example]
    # Settings of the light client, which verifies BSC's finality from the votes of BSC's own validators. No role starts
    # on BSC or its testnet without them. Omit them on other chains, which have no such votes.
    # - trustedBlock: Hash of the block from which verification starts. It must be at most five days old, and you must
    #   check it against two independent sources. `doctor` tells you which block to use and how to check it.
    # - epochLength: Number of blocks in a BSC epoch. Change it only for a local chain.
    votes: { trustedBlock: "0xcccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc" }
    # RPC endpoint for the calls that visitors cause. Defaults to the last provider in `rpcUrls` that the sequencer can
    # do without. See docs/guides/operate/host-site.md#choose-the-visitors-rpc-provider.
    # e.g. visitorRpcUrl: https://rpc.visitors.example
    # The chain's name, which is passed to users' wallets. BSC and its testnet do not need it.
    # e.g. title: opBNB
    # The symbol of the native token, which is passed to users' wallets. BSC and its testnet do not need it.
    # e.g. nativeSymbol: BNB
    # A public RPC URL, which is passed to users' wallets. BSC and its testnet do not need it.
    # e.g. walletRpc: https://rpc.public.example
    # Addresses of lockboxes to index in addition to those in the deployment file.
    # lockboxes: []

    # --- Tuning. The defaults below suit most sites. ---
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
    # Maximum blob gas price in gwei, for a sequencer that posts blobs. Nodes replace a blob transaction only if its
    # fees double, so the first attempt offers at most a quarter of this maximum and of `maxGasPriceGwei`.
    # maxBlobGasPriceGwei: 5

# The site's sequencer, which orders and executes layer 2 transactions, and posts them to layer 1 in batches. To use
# another site's sequencer, replace the whole section with that sequencer's URL.
sequencer:
  # Key that posts batches. Its account holds the sequencer bond. Every `sender` of a site takes the same forms.
  # - keystore: Path of an encrypted JSON keystore.
  # - passwordFile: Path of a file with the keystore's password.
  # - rpc: URL of a remote signer that holds the key instead of a keystore. A signer signs transactions for one chain,
  #   so a sender on several chains takes one URL per chain ID, as in { 56: <URL>, 204: <URL> }. See
  #   docs/guides/operate/remote-signers.md. An example is https://signer.example.
  # - address: Address of the key in the remote signer. Write such a key as { rpc: <URL>, address: "0x…" }.
  # - timeoutMs: Timeout of a request to the remote signer, in milliseconds. The default is 10000.
  # - tls: The certificates for the connection to the remote signer.
  #   - caFile: PEM file of a private certificate authority. An example is keys/web3signer.crt.
  #   - certificateFile: PEM file of a client certificate. An example is keys/client.crt.
  #   - keyFile: PEM file of the client certificate's key. An example is keys/client.key.
  # - privateKey: A raw key, written as { privateKey: "0x…" }. Only local chains accept it.
  sender: { keystore: keys/sequencer.json, passwordFile: keys/sequencer.password }
  # PostgreSQL database for the sequencer's log, which a sequencer on several machines needs. Give it a database and a
  # user of its own, and a synchronous replica. See docs/guides/operate/postgresql.md. On a site, the environment
  # variable SEQUENCER_DATABASE_URL overrides this setting.
  # e.g. postgres: postgres://sequencer:password@host:5432/sequencer
  # Set this to true for one start to confirm that no other sequencer with this key is running. The sequencer asks for
  # it if its log is empty, copied or restored, or lacks a batch that its key has posted. It then continues from the
  # latest batch on chain, and keeps the transactions in its own log. A process that becomes a standby ignores it.
  # takeOver: false

  # --- Tuning. The defaults below suit most sites. ---
  # How batch data is published, which is `calldata`, `blobs` (EIP-4844) or `cheapest`. Calldata stays available, but
  # BSC nodes delete blobs after about 18 days (BEP-336). `cheapest` compares both prices for each batch. It uses
  # calldata while batches are backed up, because BSC accepts blobs only in every fifth block.
  #
  # If you use blobs, use the sender account for nothing else. Nodes reject an account's other transactions while a blob
  # transaction is pending, and the other way around.
  # mode: calldata
  # A batch is sealed when it reaches its limit of `transactions`, `bytes` or `blobs`, or the age `ageMs`.
  # - transactions: Maximum number of transactions in a batch.
  # - bytes: Maximum size of a batch. Defaults to the largest size that layer 1 accepts.
  # - blobs: Maximum number of blobs in a batch. A BSC block holds at most 6 blobs, with a target of 3.
  # - entries: Maximum number of L1 queue entries in a batch.
  # - ageMs: Maximum age of a batch. While two batches are waiting to be posted, it is at least 15 seconds.
  # e.g. batch: { transactions: 4096, bytes: 400000, blobs: 3, entries: 512, ageMs: 15000 }
  # Limits on the transactions that are waiting to be executed.
  # - transactions: Maximum number of waiting transactions.
  # - bytes: Maximum total size of the waiting transactions.
  # mempool: { transactions: 20000, bytes: 8388608 }
  # Quotas divide the rollup's capacity, which is the execution time that layer 1's batch rate limit allows.
  # Transactions are free while less than half of the capacity is in use and posting has used less than `dailyGas` gas
  # that day. Beyond that, a transaction needs quota from staked COS or from a sponsored game. Once the sequencer's
  # balance is down to its gas reserve, only withdrawals and games in progress continue. See
  # docs/specification/sequencer.md#quotas.
  # - signerPercent: Percentage of the capacity that one signer can use without a stake of its own.
  # - ipPercent: Percentage of the capacity that one IP address can use without a stake of its own. One client can use
  #   half of its address's share.
  # - burstSeconds: Number of seconds for which unused quota accumulates.
  # - dailyGas: Gas that posting can use in a day before transactions need quota.
  # - sponsored: IDs of games that you sponsor. A site also sponsors the sample games and `files.listed`. All sponsored
  #   games share a quarter of the capacity.
  # quotas: { signerPercent: 2, ipPercent: 25, burstSeconds: 10, dailyGas: 10000000000, sponsored: [] }
  # Maximum wager at a fast table, for each asset. A fast table allows less than an hour per move, so its players must
  # trust this sequencer with their wagers. Assets that are not listed cannot be wagered at fast tables.
  # - asset: Number of the asset, where 0 is BNB.
  # - stake: Maximum wager, in whole tokens with 18 decimals.
  # fastStakes: [{ asset: 0, stake: 0.01 }]
  # Maximum number of transactions per second from one client. Requests without a token count as one client per IP
  # address. All clients at one address may send four times as many. This limit is checked before the quotas.
  # perClient: 500
  # Maximum number of WebSockets of seated players. Further players send their moves over HTTP. If you raise it on a
  # site, raise `proxy.connections` too. See docs/guides/operate/capacity.md#serve-a-full-rollup.
  # seatSockets: 4000
  # The sequencer posts each call to a game's rules with a gas limit that is this many percent above the gas that it
  # used, so that the batch rate limit charges less. It posts none if this is false, or during an unknown hard fork.
  # gasMarginPercent: 50
  # Number of threads that recover the signers of transactions.
  # threads: 2
  # Number of threads that compute KZG proofs for blobs. On a platform without the native KZG library, a blob takes one
  # or two seconds, so one thread handles about 500 transactions per second.
  # kzgThreads: 1
  # Number of receipts to keep in memory.
  # receipts: 200000
  # Maximum number of batches that can wait to be posted. At this limit, new transactions are rejected with BUSY.
  # maxUnposted: 64
  # Number of bytes written to the log between two checkpoints. A checkpoint saves the whole state, and execution pauses
  # until it is complete.
  # checkpointBytes: 256000000
  # IP address to listen on.
  # host: 127.0.0.1
  # Port to listen on. Its default is counted from `web.port`.
  # e.g. port: 7482
  # IP addresses of other sites that use this sequencer. They are trusted to report their visitors' IP addresses.
  # proxies: []
  # URL at which the other services reach the sequencer. On several machines, it defaults to a port of the local reverse
  # proxy, twelve above `web.port`, which leads to the current leader. Set it to use your own load balancer instead.
  # e.g. url: http://10.0.0.9:7482

# The sponsor, which pays so that people can play without owning BNB.
sponsor:
  # Key that pays for players. Do not use it for anything else.
  sender: { keystore: keys/sponsor.json, passwordFile: keys/sponsor.password }
  # A name that the sponsor's account owns. Each player can register one free name under it, such as ada@dice.
  # e.g. domain: dice
  # Separate PostgreSQL database and user for the sponsor. Anyone who can write to its tables can spend its balance. The
  # environment variable SPONSOR_DATABASE_URL overrides this setting.
  # e.g. postgres: postgres://sponsor:password@host:5432/sponsor

  # --- Tuning. The defaults below suit most sites. ---
  # Maximum number of accounts that the sponsor opens per day. Each costs one wei.
  # dailyAccounts: 10000
  # Maximum number of accounts that the sponsor opens per day for one IP address.
  # accountsPerIp: 500
  # On a test network, the amount given once to a player who cannot afford a wager. BSC mainnet has no gifts.
  # gift: 0.002
  # Daily budget for gifts.
  # dailyGifts: 0.4
  # Daily gas budget for claiming withdrawals, and for fast withdrawals whose fee does not cover their gas. Forced
  # transactions, quests, names and reverted fast withdrawals each have a separate budget of the same size.
  # dailyGas: 0.02
  # Percentage of the budgets for gifts, quests and names that one IP address can use.
  # ipPercent: 20
  # Flat fee for a fast withdrawal, in addition to 0.1% of the amount. The default covers the gas to pay the withdrawal
  # and claim it later, at 0.1 gwei.
  # exitFee: 0.00003
  # Largest withdrawal that the sponsor pays early. The sponsor gets the funds back after the challenge period.
  # maxFastWithdrawal: 0.25
  # Number of seconds that the sequencer has to post a transaction before the sponsor forces it through layer 1.
  # forceAfterSeconds: 60
  # Port to listen on. Its default is counted from `web.port`.
  # e.g. port: 7484

# The file server, which stores game boards, the content of the 3D world and users' files.
files:
  # Games that the site shows on its home page and sponsors. Each game ID maps to the CID of the manifest that you have
  # reviewed. Only listed games and the sample games can be played for wagers.
  # e.g. listed: { 7: bafkreidogqfzz75tpkmjzjke425xqcrmpcib2p5tg44hnbirumdbpl5adu }
  # Content that this server deletes and rejects. Each entry is a CID, a creation ID or a quoted parcel, such as "3,-2".
  # denylist: []
  # Account whose parcels, creations and listed files are never evicted.
  # e.g. owner: "0x1111111111111111111111111111111111111111"
  # Other file servers from which missing files are copied. They are also used while this one is unavailable. This list
  # and `denylist` are published at /file-server.
  # peers: []
  # Stores files in an S3-compatible bucket instead of on disk. Several sites can share the bucket. Keep it private,
  # because files must be served with the security headers that this service sets. A bucket that keeps old versions
  # needs a lifecycle rule that deletes them.
  # - url: URL of the bucket, in the form https://bucket.host, https://host/bucket or https://host/bucket/folder.
  # - region: Region of the bucket.
  # - accessKeyId: ID of the access key.
  # - secretFile: Path of a file with the secret of the access key.
  # e.g. s3: { url: https://s3.example/bucket, region: us-east-1, accessKeyId: site, secretFile: keys/s3.secret }
  # Enables seeding over BitTorrent.
  # - address: This machine's public IPv4 address.
  # - port: Port to listen on.
  # - host: IP address to listen on.
  # e.g. seeding: { address: 203.0.113.7, port: 6881, host: 0.0.0.0 }

  # --- Tuning. The defaults below suit most sites. ---
  # Set this to true to list every game that anyone publishes. Use it only on a private network.
  # listsAll: false
  # Maximum total size of the stored files, in bytes. For the order in which files are evicted, see
  # docs/specification/services/files.md#storage-priorities.
  maxBytes: 2000000000
  # Maximum number of requests per second from one client. Every 100 kB transferred counts as one more request. Bursts
  # can be 60 times as large. All clients at one IP address can send twice as many requests.
  # requestsPerSecond: 200
  # Port to listen on. Its default is counted from `web.port`.
  # e.g. port: 7485

# The reverse proxy, which the `site proxy` command runs. It serves both origins on the port of `origin`. See
# docs/guides/operate/reverse-proxy.md.
proxy:
  # How lego obtains certificates.
  # - email: The contact for the certificate authority. Defaults to hostmaster at the site's domain.
  # - server: URL of the authority's ACME directory.
  # - port: Port at which lego listens on 127.0.0.1.
  # acme: { server: https://acme-v02.api.letsencrypt.org/directory, port: 8402 }
  # PEM file with your own certificate chain and its private key. If it is set, lego is not used.
  # e.g. certificate: data/site/proxy/site.pem
  # PEM file with your own certificate for `filesOrigin`. Defaults to `certificate`.
  # e.g. filesCertificate: data/site/proxy/files.pem
  # A CDN or bot protection in front of the proxy.
  # - addresses: The IP addresses or CIDR ranges from which it connects. Empty by default.
  # - header: The header whose last entry is the visitor's address. It is ignored in requests from any other address.
  # e.g. front: { addresses: [198.51.100.0/24, 2001:db8::/32], header: X-Forwarded-For }

  # --- Tuning. The defaults below suit most sites. ---
  # IP address to listen on. By default, the proxy listens on all IPv4 and IPv6 addresses.
  # e.g. host: 203.0.113.5
  # Port that answers ACME challenges and redirects all other requests to HTTPS.
  httpPort: 80
  # Port of the proxy's /metrics, at `monitor.host`. The default is nine above `web.port`.
  # e.g. monitorPort: 7489
  # Maximum number of connections. The limits on requests and WebSockets to the services grow with it.
  # connections: 9700
  # Your own copy of ops/haproxy.cfg, for example with other limits.
  # e.g. haproxyConfig: haproxy.cfg

# The web server, which runs behind the reverse proxy.
web:
  # IP address to listen on.
  host: 127.0.0.1
  # Port to listen on. By default, the monitoring server and the other services use the ports that follow it.
  # port: 7480
  # IP addresses or CIDR ranges (such as 172.16.0.0/12) of the reverse proxies in front of the web server. If a proxy is
  # not listed, all of its visitors share the rate limits of one IP address. Empty by default.
  proxies: [127.0.0.1]
  # Domain to which new passkeys are permanently bound. Defaults to the host name at which the web app is opened. Set it
  # to example.com if you serve the app at both example.com and www.example.com. Every subdomain can request the
  # players' keys, so you must trust all of them.
  # e.g. passkeyDomain: example.com
  # Directory of the Merkle tree files of airdrop rounds. It is read at startup, and users claim on the Earn page.
  # e.g. airdrops: rounds

  # --- Tuning. The defaults below suit most sites. ---
  # Directory of the built web app. The default is the web app that comes with this release.
  # e.g. appDirectory: dist/web
  # Maximum number of calls to /rpc per second from one client. Bursts can be 60 times as large. All clients at one IP
  # address can make six times as many calls.
  # callsPerSecond: 20
  # Maximum number of RPC calls per second that all services together make for visitors. It defaults to 200, and is at
  # most 20 without a spare RPC provider. See docs/specification/services/web.md#the-visitors-rpc-budget.
  # e.g. totalCallsPerSecond: 200
  # Maximum number of WebSockets for live updates, and again for the lobby, on each machine. The default is 2000. If you
  # raise it, raise `proxy.connections` in proportion.
  # e.g. sockets: 4000
  # Average number of attempts that a client needs for the proof of work that buys its client token. Each attempt is
  # 1,000 iterations of PBKDF2.
  # tokenDifficulty: 5000
  # Number of client tokens that one IP address can buy per day at `tokenDifficulty`. Further ones are ten times harder.
  # tokensPerIp: 200

# ======================================================================================================================
# Optional features
#
# A site works without any of these.
# ======================================================================================================================

# Tournaments, which are periods during which a game's free tables award points. The game's page shows the current or
# next tournament, or else one that ended within the last day. Empty by default.
# - game: A game ID or the name of a sample game.
# - from: The time at which the tournament starts.
# - minutes: The length of the tournament.
# e.g. tournaments: [{ game: Heist, from: 2027-01-31T18:00:00Z, minutes: 60 }]

# Tokens to show in the web app in addition to COS and the tokens of the lockboxes in the deployment file.
# - symbol: Symbol of the token.
# - decimals: Number of its decimals.
# - asset: Its asset number, if the token is available on layer 2.
# - contracts: The token's contracts, with one entry for each chain.
#   - chainId: ID of the chain.
#   - address: Address of the token on that chain.
#   - exchange: The contract that bridges the token, which is either the bridgeable token (QSC) itself or its lockbox.
# tokens: []

# The identity service, which provides single sign-on for all games (docs/specification/services/identity.md). It needs
# no settings, and generates its secrets on the first start.
identity:
  # Lets players link their Google accounts. It requires `origin`. See docs/guides/games/single-sign-on.md for what to
  # register with Google.
  # - clientId: The client ID that Google has issued.
  # - secretFile: Path of a file with the client secret.
  # - issuer: URL of the OpenID provider. The default is https://accounts.google.com.
  # e.g. google: { clientId: 123-abc.apps.googleusercontent.com, secretFile: keys/google.secret }
  # Lets players link their Apple accounts. It requires `origin`. See docs/guides/games/single-sign-on.md for what to
  # register with Apple.
  # - clientId: The client ID that is registered with Apple.
  # - teamId: ID of your developer team.
  # - keyId: ID of the key in `secretFile`.
  # - secretFile: Path of the .p8 key.
  # - issuer: URL of the OpenID provider. The default is https://appleid.apple.com.
  # e.g. apple: { clientId: example.play.login, teamId: A1B2C3D4E5, keyId: F6G7H8J9K0, secretFile: keys/apple.p8 }
  # Port to listen on. Its default is counted from `web.port`.
  # e.g. port: 7488
  # Remove the following line if you add a setting.
  {}

# PostgreSQL database for all services except the sequencer, the keeper and files. Several sites can share it. The
# environment variable DATABASE_URL overrides this setting. By default, each service uses a SQLite file. Every database
# connection to another host uses verified TLS. For a private certificate authority, add
# `?sslrootcert=keys/database-ca.pem` to the URL. See docs/guides/operate/postgresql.md.
# e.g. postgres: postgres://user:password@host:5432/database

# The machines that run this site together, all with the same configuration file. A machine finds its entry by its
# network interfaces, or by the environment variable SITE_MACHINE. See docs/guides/operate/several-machines.md. Empty by
# default.
# - address: The machine's IP address in your private network.
# - roles: The role `proxy` faces the internet, `sequencer` runs a sequencer, and `web` runs all other services.
# - keeper: The first web machines can each have a keeper.
#   - sender: Key of this machine's keeper, which no other keeper uses.
# e.g. machines: [{ address: 10.0.0.1, roles: [proxy, web, sequencer] }, { address: 10.0.0.2, roles: [web, sequencer] }]

# ======================================================================================================================
# Tuning
#
# The defaults suit most sites. Change these settings only if a guide, an alert or `doctor` gives you a reason to.
# ======================================================================================================================

# Directory of the services' data. The data of the sequencer, the Nostr relay and the identity service cannot be rebuilt
# from the chain, and neither can the sponsor's quest progress. Uploaded files can be restored only from another copy.
# See docs/guides/operate/backup.md.
# directory: data/site

# Maximum wager at a table. Players choose between a free table, a fast table whose wager is also limited by the
# sequencer's `fastStakes`, and a table with this wager and one hour per move.
# stake: 0.001

# If the wager is higher than this, the web app reveals a player's secret choice only after the validators have
# certified all players' commitments. Each reveal then has to wait for a batch.
# certifiedAbove: 0.1

# IDs of the sample games. Defaults to the games that the sponsor's account has registered.
# e.g. games: { TicTacToe: 2, RockPaperScissors: 3, LiarsDice: 4, Heist: 5, Putt: 6, LightCycles: 7 }

# Interval at which the sequencer and the sponsor poll the rollup contract, in milliseconds.
# pollMs: 2000

# Interval at which the sequencer and the sponsor write a snapshot of layer 2's final state, in hours. Each retains its
# two newest snapshots in `directory`, and starts from one if its state is lost.
# snapshotHours: 24

# Minimum level of log messages, which is trace, debug, info, warn or error.
# logLevel: info

# The indexer, which stores chain and layer 2 data for the web app and its explorer.
indexer:
  # Maximum number of requests per second from one client. Bursts can be 30 times as large. All clients at one IP
  # address can send six times as many requests.
  requestsPerSecond: 20
  # Set this to false to only serve requests from a database that another site's indexer fills. With `machines`, only
  # the first two web machines follow.
  # follow: true
  # Interval between polls of the chains, in milliseconds.
  # pollMs: 1000
  # Number of days to keep the data that a browser needs to re-execute a batch.
  # replayDays: 8
  # Number of days to keep layer 2 transactions. Accounts, balances, batches and on-chain events are never deleted.
  # layer2Days: 30
  # Port to listen on. Its default is counted from `web.port`.
  # e.g. port: 7483

# The Nostr relay, which carries chat and the positions of visitors in the 3D world. It also runs the key server for
# token-gated files.
nostr:
  # Maximum number of connections, including those for chat.
  # connections: 2000
  # Maximum number of visitors in the 3D world.
  visitors: 250
  # Maximum number of connections from one client. All clients at one IP address can have eight times as many.
  # connectionsPerClient: 32
  # Maximum total size of the stored messages, in megabytes. Any excess is deleted from the IP networks that have stored
  # the most.
  # messageMegabytes: 2000
  # Host names at which visitors reach the site. Defaults to the host of `origin`.
  # names: []
  # Other sites, such as https://play.example, on whose relays the key server also responds to requests.
  # joins: []
  # Path of the key server's secret key, which is created on the first start. Defaults to nostr/key-server.key in
  # `directory`. Back it up, because the files that were encrypted for this site and the secrets in its databases cannot
  # be decrypted without it. Sites that share a database or a load balancer need the same key.
  # e.g. keyFile: keys/key-server.key
  # Port to listen on. Its default is counted from `web.port`.
  # e.g. port: 7486

# The push service, which notifies players of their turns and of accepted invitations
# (docs/specification/services/push.md).
push:
  # Port to listen on. Its default is counted from `web.port`.
  # e.g. port: 7491
  # The browser vendors' push services to which the site may send. `*.` allows all subdomains, and a path that ends in
  # `/` allows only the URLs below it. Your list replaces the default, so keep its entries when you add a host.
  hosts:
    - fcm.googleapis.com
    - jmt17.google.com/fcm/send/
    - updates.push.services.mozilla.com
    - "*.push.apple.com"
    - "*.notify.windows.com"

# The bots, which play against people at free tables (docs/specification/services/bots.md).
bots:
  # Number of seats that the bots can hold at once, on all machines together. The players at one IP address can use a
  # quarter of them.
  maxSeats: 200
  # Port to listen on. Its default is counted from `web.port`.
  # e.g. port: 7490

# The referee of real-time matches (docs/specification/services/live.md).
live:
  # Number of matches that can be unfinished at once on each machine. The referee uses one core, and also refuses new
  # matches while it is overloaded.
  maxRooms: 150
  # Port to listen on. Its default is counted from `web.port`.
  # e.g. port: 7494

# The monitoring server, which serves /health, /ready and /metrics for all services.
monitor:
  # IP address to listen on.
  host: 127.0.0.1
  # Port to listen on. Its default is counted from `web.port`.
  # e.g. port: 7481
