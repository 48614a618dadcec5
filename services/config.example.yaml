# Every key of a site; `npm run site -- init` writes a short file with the necessary ones. Commented-out keys show their defaults,
# or after "e.g." a value. Amounts are whole BNB. Relative paths start at this file's folder.

# Name on the pages; default: the home chain's.
# e.g. name: My arcade

# The home chain first, then those of the wallet's bridge. They take the keys of relayer/config.example.yaml, and the ones below.
# Chains, their order and their lockboxes belong to the index's store: after a change, give the index a new one.
chains:
  - name: bsc
    deployment: deploy/deployments/bscTestnet.json
    rpcUrls: [https://rpc.one.example]
    votes: { trustedBlock: "0xcccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccccc" }
    # Endpoint for the calls of pages, so that visitors cannot use up the plan that the sequencer needs; default: the first one.
    # e.g. visitorRpcUrl: https://rpc.two.example
    # Name, symbol of the coin and a public endpoint, for wallets. BSC and its testnet need none of them.
    # e.g. title: opBNB
    # e.g. nativeSymbol: BNB
    # e.g. walletRpc: https://rpc.public.example
    # Lockboxes that the record does not have.
    # lockboxes: []

# Folder of the services' data. Only the sequencer's and the relay's cannot be filled again from the chain.
# directory: data/site

# Database of index, sponsor, chat and logins, which several sites can share; also by DATABASE_URL. Default: SQLite files.
# e.g. postgres: postgres://user:password@host:5432/database

# Highest stake at a table. Players choose between no stake, a fast table (at most the sequencer's fastStakes), and this.
# stake: 0.001
# Above this stake a page reveals a secret choice only once all commitments are certified, which takes a batch each time.
# certifiedAbove: 0.1

# Numbers of the sample games; default: those that the sponsor's key has registered.
# e.g. games: { TicTacToe: 2, RockPaperScissors: 3, LiarsDice: 4, Heist: 5 }

# Times in which a game's free tables give points; `game` is its number, or a sample's name.
# Its page shows the next one, and the last one for a day.
# e.g. tournaments: [{ game: Heist, from: "2027-01-31T18:00:00Z", minutes: 60 }]

# Address that may define and sell the samples' items, by `cos-gamenet items`. Only the first start admits it.
# e.g. shopkeeper: "0x1111111111111111111111111111111111111111"

# Tokens of the holders' pages, beside COS and those of the record's lockboxes. Each has symbol, decimals, asset (its number on
# layer 2, if any), and contracts: for each chain its chainId, address and exchange, which is the QSC itself or the lockbox.
# tokens: []

# The pages' server, the only one for the public. The other services listen on the six ports after its own.
web:
  host: 127.0.0.1
  # port: 7480
  # IP addresses or ranges (172.16.0.0/12) of the reverse proxies in front of it. Without them all players share one address's limits.
  proxies: [127.0.0.1]
  # Folder of the built web app. The default is dist/web, which `npm run site` builds and a release archive contains.
  # e.g. appDirectory: dist/web
  # Calls to the chains per second and visitor; twenty times as many may come at once.
  # callsPerSecond: 20
  # The same for all visitors together. Half of them are kept for visitors who use at most a tenth of their own limit.
  # totalCallsPerSecond: 100
  # Folder with the tree files of airdrop rounds, read at the start. The page Earn offers their claims.
  # e.g. airdrops: rounds
  # Domain that new passkeys belong to for ever; default: the page's host name. Give example.com if www.example.com serves the pages too.
  # Every host below it can ask for the players' keys.
  # e.g. passkeyDomain: example.com

# The server of /health, /ready and /metrics of all services.
monitor:
  host: 127.0.0.1
  # e.g. port: 7481

# The URL of another site's sequencer, or these keys and those of rollup.sequencer in relayer/config.example.yaml.
sequencer:
  # Key that posts batches and has the bond.
  sender: { keystore: keys/sequencer.json, passwordFile: keys/sequencer.password }
  # host: 127.0.0.1
  # e.g. port: 7482
  # Addresses of other sites that use it.
  # proxies: []

indexer:
  # e.g. port: 7483
  # Requests a second from one network address; ten times as many may come at once.
  requestsPerSecond: 20
  # False for a site that only answers, from a database that another one fills.
  # follow: true
  # pollMs: 1000
  # Days for which a batch can be re-executed in a browser.
  # replayDays: 8
  # Days for which layer 2's transactions are kept. Accounts, balances, batches and the chains' events stay.
  # layer2Days: 30

sponsor:
  # Key that pays for guests. Use it for nothing else.
  sender: { keystore: keys/sponsor.json, passwordFile: keys/sponsor.password }
  # e.g. port: 7484
  # A database and user of its own. Whoever can write the sponsor's tables can spend its balance.
  # e.g. postgres: postgres://sponsor:password@host:5432/sponsor
  # Gift for a guest without a stake, and the sum of a day's gifts. On BSC itself there are none: an account is opened with one wei,
  # which counts as a ten-thousandth of dailyGifts.
  # gift: 0.005
  # dailyGifts: 0.2
  # A day's budget for claims and for advances whose fee does not cover their gas; as much again for forced transactions, for quests, and for names.
  # dailyGas: 0.02
  # Part of each budget that one network address may use.
  # ipPercent: 20
  # Fee for an advance, beside 0.1 %. The default is the gas of advance and claim at 0.1 gwei.
  # exitFee: 0.00003
  # Largest withdrawal that is advanced. Its coins return after the challenge window.
  # maxFastWithdrawal: 0.25
  # A name that the sponsor's account holds. Each player can then take one below it for free, such as ada@dice.
  # e.g. domain: dice
  # Time that the sequencer gets to post a transaction before that is forced.
  # forceAfterSeconds: 60

# Runs the scheduled payments of savings, and sends the votes of secret polls; both repay its gas. Give it a key that nothing else uses, also no other site's keeper, and
# 0.01 BNB; its port is 7487. Without it, holders run their payments from the page.
# e.g. keeper: { sender: { keystore: keys/keeper.json, passwordFile: keys/keeper.password } }

files:
  # e.g. port: 7485
  # Games that the first page shows and the site sponsors, each with the manifest that you have tried. Only they have stakes.
  # e.g. listed: { 7: bafkreidogqfzz75tpkmjzjke425xqcrmpcib2p5tg44hnbirumdbpl5adu }
  # True lists whatever anybody publishes: for a network of your own.
  # listsAll: false
  # Space for all files; services/files/DESIGN.md has the order in which they stay.
  maxBytes: 2000000000
  # Account whose parcels, works and listed files stay for good.
  # e.g. owner: "0x1111111111111111111111111111111111111111"
  # Hosts to copy from; they also stand in while this one is down. Both lists are published at /file-server.
  # peers: []
  # CIDs, parcels as "3,-2", and ids of works that this host deletes and refuses.
  # denylist: []
  # Requests a second from one network address, where 100 kB count as one; sixty times as many may come at once.
  # requestsPerSecond: 50
  # Seeds by BitTorrent, at this machine's public address.
  # e.g. seeding: { address: 203.0.113.7, port: 6881, host: 0.0.0.0 }
  # An S3-compatible bucket in the place of the disk, which several sites can share. Keep it private: the service sets the headers.
  # e.g. s3: { url: https://s3.example/bucket, region: us-east-1, accessKeyId: site, secretFile: keys/s3.secret }

nostr:
  # e.g. port: 7486
  # Most visitors of the world; most connections, with those of chat; and most from one network address.
  visitors: 250
  # connections: 2000
  # connectionsPerIp: 8
  # Room for all messages. Above it, those of the senders who have stored most are deleted.
  # messageMegabytes: 2000
  # Host names under which visitors reach the site; default: the request's Host header. Give them unless your proxy passes on
  # that header, and only for its own names.
  # names: []
  # Other sites, such as https://play.example, on whose relays the key host answers too.
  # joins: []
  # Secret key of the key host, made at the first start; default: nostr/key-server.key in the directory. Back it up: without it no file
  # that was locked for this site opens again. Sites behind one balancer need the same one.
  # e.g. keyFile: keys/key-server.key

# One login for all games (identity/README.md). It needs no setting, and makes its secrets at the first start.
identity:
  # Origin of the pages; default: the request's Host header. Give it unless your proxy passes on that header. Google and Apple need it.
  # e.g. origin: https://play.example
  # e.g. port: 7488
  # Providers whose accounts players can bind; docs/people.md says what to register there. Apple's file is its key, a .p8.
  # e.g. google: { clientId: 123-abc.apps.googleusercontent.com, secretFile: keys/google.secret }
  # e.g. apple: { clientId: example.play.login, teamId: A1B2C3D4E5, keyId: F6G7H8J9K0, secretFile: keys/apple.p8 }
  {}

# Interval at which sequencer and sponsor poll the rollup.
# pollMs: 2000

# Relayers that are asked for snapshots and signatures. With fromRegistry, validators choose which URLs this machine requests.
# Those must be public, or on a host of `static`.
# peers: { static: [], fromRegistry: true }

# trace | debug | info | warn | error
# logLevel: info
