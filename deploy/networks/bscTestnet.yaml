# What a deployment on BSC's testnet (chain 97) is made of: reviewed and committed before it, never changed after it.
# A value in the environment goes before one here, and the task says so. Keys, endpoints and passwords have no place here.
# An empty value counts as absent: one that is required is then refused by its name, before anything is sent.

# --- Who holds the roles afterwards ---
# Multisig that holds ADMIN, LANE_ADMIN, PARAMETERS, RECOVERY, TREASURER, ROLLUP_ADMIN and ARBITER, each with its delay.
MULTISIG: ""
# Whether that may be a plain account, as for a trial on a testnet. Otherwise an address without code on this chain is refused.
ALLOW_EOA_MULTISIG: false
# Account that may stop lanes, validators and games at once, and cancel what the multisig has scheduled.
GUARDIAN: ""

# --- Crossing ---
# The validators and their deposits are on this chain.
HOME_CHAIN: true
# Smallest signer set that the gateway ever accepts; 4 tolerate one that is faulty.
MIN_SIGNERS: 4
# Lanes to open before the hand-over, as chainId:gateway. None: the other chain comes second, then qcp:add-lane.
LANES: []
# Price of a message on these lanes, base:perGas:perByte in mwei: a delivery at 0.1 gwei.
LANE_FEES: 10000000:100:6400

# --- Validators ---
# First operators: they need no vote. More than MIN_SIGNERS, else one that leaves stops all epochs.
GENESIS_OPERATORS: []
# Wei of a cellular node; a core node costs 100 times as much: here 0.001 and 0.1 tBNB, so that a faucet suffices.
CELLULAR_PRICE: 1000000000000000
# Places of cellular nodes.
CELLULAR_CAP: 10000
# Places of core nodes: a validator stands with one.
CORE_CAP: 1000
# Cellular pledges in all, by any accounts, from which anyone can open a core node.
CORE_OPENS_AT: 100
# Share of the validators that an admission must exceed, in parts of 10,000: more than half.
ADMISSION_BPS: 5000
# Receives what is slashed. Empty: the multisig.
TREASURY: ""
# Receives the community's part of the validators' rewards. Empty: the multisig.
COMMUNITY: ""

# --- COS ---
# Receives what vests for the contributors, 15 %; for good, so an account that outlives a key.
CONTRIBUTORS: ""
# Receives what vests for the advisors, 5 %; for good.
ADVISORS: ""
# Receives what vests for the investors, 10 %; for good.
INVESTORS: ""
# Unix seconds from which vesting counts.
COS_START: ""
# Days of the cliff and of the whole, from COS_START.
CONTRIBUTORS_VESTING: 365:1460
# Days of the cliff and of the whole.
ADVISORS_VESTING: 180:730
# Days of the cliff and of the whole.
INVESTORS_VESTING: 180:730
# Whole COS that the ecosystem's vault gives to the validators over seven phases.
RELEASE_BUDGET: 250000000
# Unix seconds from which the phases count: when the validators stand. Empty: COS_START.
RELEASE_START: ""
# Most that pledges and bonds earn in a year, in basis points of the COS that is locked in their pool.
MAX_YEARLY_BPS: 5000
# A node earns as if at least this part of all places were taken, in basis points of their price.
MIN_TAKEN_BPS: 1000

# --- Revenue and games ---
# Of what revenue leaves to the stakers, basis points for the nodes.
NODE_SHARE_BPS: 6000
# Revenue of a game: basis points of developer:stakers:treasury.
GAME_SHARES: 7000:2000:1000
# Part of a sale of items that is the revenue of the item's game, basis points.
MARKET_FEE_BPS: 250
# Tokens beside BNB and COS in which revenue may come.
REVENUE_TOKENS: []

# --- The world ---
# Whole COS for a parcel of land; for good.
LAND_PRICE: 100
# Whole COS for a complaint, which return unless it is dismissed; for good.
COMPLAINT_FEE: 100

# --- People ---
# Whole COS for a name of three characters, of four, and of more; for good.
NAME_PRICES: "5000:1000:50"
# Seconds of a secret poll's registration, and of its voting; for good.
POLL_SECONDS: "86400:518400"

# --- Governance ---
# Permanent voting rules: proposal threshold and quorum in COS, then voting delay, voting period and execution delay in days.
GOVERNOR_RULES: "1000000:10000000:1:5:2"

# --- Commerce (docs/commerce.md) ---
# Optional contracts. Remove those that you do not want.
COMMERCE: [mining, cover, items, tokens]
# Commission of a payment that mines, in basis points; for good.
MINING_COMMISSION_BPS: 100
# Router of PancakeSwap v2, here 0xD99D1c33F9fC3444f8101754aBC46c52416550D1: compare it with PancakeSwap's documents. Empty: no /swap.
SWAP_ROUTER: ""
# Attestation service, here BAS at 0x6c2270298b1e6046898a322acB3Cbad6F99f7CBD: compare it with BAS's documents. Empty: no /attestations.
EAS: ""

# --- Layer 2 ---
# May post batches at any time, once it has paid its bond. Empty: any bonded account, a day after the last batch.
SEQUENCER: ""
# Whole BNB behind whoever posts. Empty: the price of a core node.
SEQUENCER_BOND: ""
# Days in which a batch may be proven false.
CHALLENGE_DAYS: 7
# Wei per unit of gas that the proof of a deposit or a forced transaction may cost, while the queue is short.
L1_QUEUE_GAS_PRICE: 100000000
# Basis points of games' fees in BNB that repay posting, up to its cost.
POSTING_REPAYMENT_BPS: 500
# Receives that. Empty: the sequencer, or the multisig.
POSTING_RECEIVER: ""

# Any text: another one makes a second, independent deployment by the same deployer.
DEPLOYMENT_SALT: ""
