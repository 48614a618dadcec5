# Deployment parameters for BSC (chain 56). Review and commit this file before you deploy, and do not change it
# afterwards.
# An environment variable can set a value that is empty here, but the deploy task rejects one that contradicts the
# filled-in file. Never put private keys, RPC URLs or passwords here.
# An empty value counts as unset. If a required value is unset, the task stops before it sends any transaction.
# Paths that start with docs/ are in the folder of COS GameNet, which is node_modules/cos-gamenet if you use its npm
# package.

# --- Roles after the deployment ---
# Multisig that receives the administrative roles after the deployment, such as ADMIN and TREASURER. Most roles act
# only after a delay (see docs/security/admin-powers.md). Required on live networks.
MULTISIG: ""
# MULTISIG and SECURITY_COUNCIL must be Safes on this chain with a threshold of at least 2. Set this to true to allow
# a single key instead, for example on a testnet. BSC's mainnet does not accept it.
ALLOW_EOA_MULTISIG: false
# Emergency account. It can pause lanes, stop deposits and retire a game without a delay. It can also cancel the
# multisig's scheduled calls, except those of the ADMIN role. Required on live networks.
GUARDIAN: ""
# Multisig that can cancel any scheduled call, including ADMIN's, and revoke the guardian at once. Its power ends after
# two years unless ADMIN renews it. It should share no owner with MULTISIG. Required on live networks.
SECURITY_COUNCIL: ""

# --- Cross-chain messaging ---
# Whether this is the home chain, which holds the validator registry, staking and the rollup: true or false.
HOME_CHAIN: true
# Minimum size of a signer set that the gateway accepts. Must be at least 4, which tolerates one faulty signer.
MIN_SIGNERS: 4
# Lanes (message paths to other chains) to open during the deployment, each as chainId:gateway. If the other chain is
# not deployed yet, add the lane later with the `qcp:add-lane` task.
LANES: []
# Message fee on these lanes, as base:perGas:perByte in mwei (10^6 wei). The default covers a delivery at 0.1 gwei.
# Change it later with the `qcp:fees` task.
LANE_FEES: 10000000:100:6400

# --- Validators ---
# Accounts of the initial validators, which join without a vote. You must list more than MIN_SIGNERS, so
# that the lanes survive the loss of one. Spare accounts can register at any time, but need a vote once the first epoch
# is 7 days old.
GENESIS_OPERATORS: []
# Stake required for a cellular node, in wei. Nodes are BNB stakes, not software. A core node, which every validator
# needs, costs 100 times as much. BSC mainnet only accepts 1 BNB.
CELLULAR_PRICE: 1000000000000000000
# Maximum number of cellular nodes.
CELLULAR_CAP: 10000
# Maximum number of core nodes. Each validator needs one.
CORE_CAP: 1000
# Total number of cellular nodes that must have been staked before anyone can open a core node.
CORE_OPENS_AT: 100
# A new validator is admitted when more than this share of the validators votes for it, in basis points. 6667 is
# more than two thirds. It is also the minimum, because a smaller group could admit its own accounts.
ADMISSION_BPS: 6667
# Account that receives slashed funds. Defaults to MULTISIG.
TREASURY: ""
# Account that receives the community's share of validator rewards. Defaults to MULTISIG.
COMMUNITY: ""

# --- COS (docs/concepts/economics.md#the-token-plan) ---
# Account that receives the contributors' vested COS (15% of the supply). The three beneficiaries cannot be changed
# later, so use accounts whose keys can be replaced, such as multisigs.
CONTRIBUTORS: ""
# Account that receives the advisors' vested COS (5% of the supply).
ADVISORS: ""
# Account that receives the investors' vested COS (10% of the supply).
INVESTORS: ""
# Time at which vesting starts, as a Unix timestamp in seconds. Choose the time of the deployment. An earlier time
# unlocks COS immediately, and at most 10% of the supply should be unlocked in the first 30 days.
COS_START: ""
# Contributors' vesting schedule as cliff:duration, both in days from COS_START.
CONTRIBUTORS_VESTING: 365:1460
# Advisors' vesting schedule as cliff:duration, both in days from COS_START.
ADVISORS_VESTING: 180:730
# Investors' vesting schedule as cliff:duration, both in days from COS_START.
INVESTORS_VESTING: 180:730
# Total validator rewards, in whole COS, which are released over seven phases. RELEASE_BUDGET, NODE_REWARDS,
# COS_STAKING_REWARDS and ECOSYSTEM_RESERVE must add up to the ecosystem's 500 million COS (50% of the supply).
RELEASE_BUDGET: 250000000
# Time at which validator rewards start, as a Unix timestamp in seconds. Choose a time when the validators will be
# running, because rewards due before then return to the vault. Defaults to COS_START.
RELEASE_START: ""
# Rewards for BNB stakers as amount:days, in whole COS. They stream from the deployment until that many days after
# COS_START.
NODE_REWARDS: "90000000:2920"
# Rewards for COS stakers, in the same format.
COS_STAKING_REWARDS: "60000000:2920"
# COS for grants and liquidity as unlocked:vesting:days, in whole COS. The treasurer can spend the first amount at
# launch. The second amount vests into the ecosystem vault over that many days from COS_START.
ECOSYSTEM_RESERVE: "20000000:80000000:1460"
# COS for airdrops, in the same format. The two amounts must add up to 200 million COS (20% of the supply).
AIRDROP_RESERVE: "40000000:160000000:1460"
# Maximum yearly reward for COS stakes and delegations, in basis points of the COS locked in the pool.
MAX_YEARLY_BPS: 5000
# Limits node rewards while few nodes exist. Rewards are divided as if at least this share of the total node capacity,
# measured by price, were staked. In basis points.
MIN_TAKEN_BPS: 1000

# --- Revenue and games ---
# Share of the stakers' revenue that goes to cellular and core nodes, in basis points.
NODE_SHARE_BPS: 6000
# How game revenue is split, as developer:stakers:treasury in basis points. Must add up to 10000.
GAME_SHARES: 7000:2000:1000
# Marketplace fee on item sales, in basis points (at most 1000). It counts as revenue of the item's game.
MARKET_FEE_BPS: 250
# Tokens that are accepted as revenue in addition to BNB and COS.
REVENUE_TOKENS: []

# --- Optional applications (docs/guides/deploy/deploy-contracts.md#choose-the-optional-applications) ---
# Optional applications to deploy: all, none, or a list of their names, which are the file names in deploy/apps. With
# all, an application that needs an address is deployed only if that address is set. The applications are
# outside the scope of the first audit, so list only those that have had an audit of their own.
APPS: none

# --- The world ---
# Price of a land parcel, in whole COS. Cannot be changed later.
LAND_PRICE: 100
# Fee for filing a complaint, in whole COS. It is refunded unless the complaint is dismissed. Cannot be changed later.
COMPLAINT_FEE: 100

# --- Names and polls ---
# Prices of names with three, four, and five or more characters, in whole COS. Cannot be changed later.
NAME_PRICES: "5000:1000:50"
# Length of a secret poll's two stages as registration:voting, in seconds. Cannot be changed later.
POLL_SECONDS: "86400:518400"

# --- Governance ---
# Governance rules as threshold:quorum:votingDelay:votingPeriod:executionDelay. The proposal threshold and quorum are
# in whole COS, and the rest are in days. Cannot be changed later.
GOVERNOR_RULES: "1000000:10000000:1:5:2"

# --- Commerce (docs/guides/apps/README.md) ---
# Commission on payments that earn rewards (ConsumptionMining), in basis points. Cannot be changed later.
MINING_COMMISSION_BPS: 100
# Address of the PancakeSwap v2 router. Leave it empty to disable the web app's /swap page. On this chain, the router
# is at 0x10ED43C718714eb63d5aA57B78B54704E256024E. Check that against the official documentation before you use it.
SWAP_ROUTER: ""
# Address of the attestation service (EAS or BAS). Leave it empty to disable the web app's /attestations page. On this
# chain, BAS is at 0x247Fe62d887bc9410c3848DF2f322e52DA9a51bC. Check that against the official documentation before
# you use it.
EAS: ""

# --- Layer 2 ---
# Account that can post layer 2 batches at any time once it has paid the sequencer bond. If this is empty, nobody can
# post the first batch, and the rollup accepts no deposits, until the multisig admits a sequencer. After the first
# batch, any bonded account can post if the sequencer has been inactive for a day.
SEQUENCER: ""
# Bond required to post batches, in whole BNB. Defaults to the price of a core node.
SEQUENCER_BOND: 100
# Challenge period in days, during which a batch can be proven invalid.
CHALLENGE_DAYS: 7
# Gas price in wei (at most 1 gwei) that a deposit or forced transaction pays for the gas that its proof may cost.
# This price applies while the L1 queue is short.
L1_QUEUE_GAS_PRICE: 100000000
# Total amount of BNB that can be on layer 2, in whole BNB. The vault rejects deposits above it, and never limits
# withdrawals. Start low, and raise it later with the `layer2:deposit-cap` task.
BNB_DEPOSIT_CAP: 100
# The same limit for COS, in whole COS.
COS_DEPOSIT_CAP: 1000000
# Share of BNB game fees that repays the cost of posting batches, in basis points (at most 2000).
POSTING_REPAYMENT_BPS: 500
# Account that receives the posting repayment. Defaults to SEQUENCER, or to MULTISIG if that is empty.
POSTING_RECEIVER: ""

# Any text. Changing it lets the same deployer create a second, independent deployment.
DEPLOYMENT_SALT: ""
