import type { KnownEventName } from "../../../../protocol/abi/all";
import type { IndexedEvent } from "../../../../protocol/api/indexerApi";
import type { EventName } from "../../../../protocol/contractAbi";
import type { DeployedAbis } from "../../../../protocol/deployedAbis";
import type { L1QueueEntry } from "../../../../protocol/layer2/transactions/l1QueueEntries";
import type { Transaction } from "../../../../protocol/layer2/transactions/transactions";
import { untranslated } from "../../ui/language";

type Layer2Name = Transaction["kind"] | L1QueueEntry["kind"];
type SentenceKey =
  | KnownEventName
  | Layer2Name
  | `Layer2.${Layer2Name}`
  | { [Name in keyof DeployedAbis]: `${Name}.${EventName<DeployedAbis[Name]>}` }[keyof DeployedAbis];

/** A special case of an event that needs different words. Its sentence has the key `Event:variant`. */
type Variant =
  | "mint"
  | "burn"
  | "removal"
  | "single"
  | "lifted"
  | "off"
  | "core"
  | "bid"
  | "priced"
  | "noCommission"
  | (typeof VOTES)[number];

/** The choices of a vote, by its `support`. */
const VOTES = ["against", "for", "abstain"] as const;

export type EventSentences = Partial<Record<SentenceKey | `${SentenceKey}:${Variant}`, string>>;

export const ZERO_ADDRESS = `0x${"0".repeat(40)}`;

function variantOf(args: IndexedEvent["args"]): Variant | undefined {
  const {
    from,
    to,
    size,
    until,
    first,
    last,
    paused,
    stopped,
    admitted,
    allowed,
    approved,
    amount,
    price,
    kind,
    side,
  } = args;
  if (`${paused ?? stopped ?? admitted ?? allowed ?? approved}` === "false") return "off";
  if (price !== undefined && `${amount}` === "0") return "removal";
  if (price !== undefined && args.asset !== undefined) return "priced";
  if (args.support !== undefined) return VOTES[Number(args.support)];
  if (args.commission === "0") return "noCommission";
  if (kind === "1") return "core";
  if (side === "1") return "bid";
  if (from === ZERO_ADDRESS) return "mint";
  if (to === ZERO_ADDRESS) return "burn";
  if (`${size}` === "0") return "removal";
  if (`${until}` === "0") return "lifted";
  return first !== undefined && first === last ? "single" : undefined;
}

/**
 * Finds the most specific sentence template for an event. A contract-specific key (`Contract.Event`) takes precedence
 * over the plain event name. For each of those keys, the event's variant is tried first.
 */
export function findSentence(
  tables: readonly Readonly<Record<string, string>>[],
  { contract, name, args }: Pick<IndexedEvent, "contract" | "name" | "args">,
): string | undefined {
  const keys = [`${contract}.${name}`, name].flatMap((key) => [`${key}:${variantOf(args)}`, key]);
  return keys.flatMap((key) => tables.flatMap((table) => (Object.hasOwn(table, key) ? [table[key]] : [])))[0];
}

/**
 * Sentence templates that describe events, keyed by `Event` or `Contract.Event`. A placeholder has the form
 * `{argument}` or `{argument_unit}`, and the units are defined in `sentence.ts`. Templates for layer 2 transactions can
 * also use `signer`, `receiver` and `asset` (the asset whose balances changed).
 */
export const SENTENCES: Readonly<Record<string, string>> = untranslated({
  "Layer2.Transfer": "{signer} sent {amount_asset} to {receiver}",
  TransferToNew: "{signer} sent {amount_asset} to {to}",
  OpenBalance: "{signer} added an asset to an account",
  Withdraw: "{signer} withdrew {amount_asset} from layer 2",
  ItemMint: "{signer} minted {amount_items}",
  ItemTransfer: "{signer} sent {amount_items}",
  ItemBurn: "{signer} burned {amount_items}",
  ChangeOwner: "{signer} transferred an account to {to}",
  ItemWithdraw: "{signer} withdrew {amount_items}",
  GrantKey: "{signer} allowed a device to wager up to {budget_asset}",
  RevokeKey: "A device key was revoked",
  SessionOpen: "Table {session} was opened",
  SessionJoin: "A player joined table {session}",
  SessionLeave: "A player left table {session}",
  SessionMove: "A move was made at table {session}",
  SessionTimeout: "A move was missed at table {session}",
  SessionSettle: "The pot of table {session} was paid",
  CollectFees: "Fees were withdrawn from layer 2",
  ItemOffer: "{signer} listed {amount_items} for sale",
  "ItemOffer:priced": "{signer} listed {amount_items} for {price_total}",
  "ItemOffer:removal": "{signer} cancelled the listing of {id_item}",
  ItemBuy: "{signer} bought {amount_items} for {price_total}",
  GiveSeat: "A seat at table {session} moved to another device",
  Deposit: "{to} received a deposit of {amount_asset} on layer 2",
  ItemDeposit: "{to} received {amount_items} on layer 2",
  ListGame: "Game {gameId} opened on layer 2",
  Allow: "{to} can mint {amount_items} on layer 2",
  ListItem: "A market for an item opened on layer 2",
  CloseGame: "Game {gameId} closed on layer 2",
  ReopenGame: "Game {gameId} reopened on layer 2",
  Forced: "A forced transaction could not be decoded",

  Transfer: "{from} sent {value_token} to {to}",
  "Transfer:mint": "Minted {value_token} to {to}",
  "Transfer:burn": "Burned {value_token} from {from}",
  Approval: "{owner} allowed {spender} to spend {value_token}",
  DelegateChanged: "{delegator} delegated votes to {toDelegate}",
  DelegateVotesChanged: "Voting power changed for {delegate}",
  Issued: "{amount_token} was issued to {to}",
  Frozen: "The issuer froze {amount_token} held by {account}",
  Unfrozen: "The issuer unfroze {amount_token} held by {account}",
  Paused: "{account} paused the token",
  Unpaused: "{account} unpaused the token",
  Exchanged: "{from} bridged {amount_token} to {sendId_target}",
  ExchangeReceived: "{to} received {amount_token} from {receiveId_source}",
  Reclaimed: "{to} reclaimed {amount_token} from a failed bridge transfer",
  InboundLimitSet: "The inbound limit from {chainId_chain} was set to {capacity_token}",
  LinkRegistered: "The token was linked to another chain",
  IssuerCertified: "{issuer} was certified as an issuer",
  IssuerRevoked: "The issuer certificate of {issuer} was revoked",
  QSCCreated: "{issuer} created the token {symbol}",
  AirdropClaimed: "{account} claimed an airdrop of {amount_cos}",
  RoundOpened: "Airdrop {round} opened with {amount_cos}",
  RoundSwept: "Airdrop {round} returned an unclaimed {amount_cos}",
  RoundToppedUp: "Airdrop {round} was topped up with {amount_cos}",
  ERC20Released: "{amount_token} was released from vesting",
  EtherReleased: "{amount_coin} was released from vesting",
  OwnershipTransferred: "{newOwner} became the owner",
  VaultApproved: "The vault allowed {spender} to spend {amount_token}",
  VaultFunded: "The vault funded {target} with {amount_token}",
  VaultTransferred: "The vault sent {amount_token} to {to}",
  Emitted: "The schedule released {amount_cos} to {to}",
  PhaseSet: "Phase {phase} of the schedule was set to {total_cos}",
  PayoutDeferred: "A payout of {amount_token} is held for {account}",
  PayoutWithdrawn: "{account} withdrew a held payout of {amount_token}",

  Pledged: "{owner} staked {amount_cos}",
  CooldownStarted: "Stake {position} is unstaking and can be withdrawn on {withdrawableAt_time}",
  PledgeWithdrawn: "{to} withdrew a stake of {amount_cos}",
  RewardClaimed: "{to} claimed {amount_cos} in rewards from stake {position}",
  EarningPeriodEnded: "Position {position} expired after earning {reward_cos}",
  Funded: "Rewards were funded with {amount_cos}",
  RewardFunded: "Rewards were funded with {amount_cos}",
  UndistributedSwept: "{amount_cos} in undistributed rewards returned to the vault",
  NodePledged: "{owner} staked cellular node {position}",
  "NodePledged:core": "{owner} staked core node {position}",
  NodeRenewed: "Node stake {position} was renewed",
  NodeWithdrawn: "{to} withdrew {amount_coin} from node stake {position}",
  NodeBound: "Node stake {position} became collateral for {operator}",
  NodeUnbound: "Node stake {position} is no longer collateral for {operator}",
  NodeSlashed: "{operator} lost {amount_coin} of collateral to slashing",
  NodeSlashSwept: "{amount_coin} of slashed collateral went to the treasury",
  NodeReleased: "Node stake {position} no longer counts toward the node cap",
  CoreOpened: "Core nodes opened",
  Delegated: "{delegator} delegated {amount_cos} to {validator}",
  Undelegated: "{delegator} undelegated {shares_bond} from {validator}",
  Withdrawn: "{to} withdrew a delegation of {amount_cos} from {validator}",
  "Delegation.RewardClaimed": "{to} claimed {amount_cos} in rewards for delegating to {validator}",
  BondSlashed: "Delegations to {validator} were slashed by {bps_percent} ({amount_cos})",
  SlashedBondSwept: "{amount_cos} of slashed delegations went to the treasury",
  CommissionSet: "{validator} set a commission of {commissionBps_percent}",
  CommunitySwept: "{amount_cos} went to the community",
  EpochSettled: "Validators were paid {reward_cos}",
  RewardCredited: "The delegators of {validator} earned {toDelegators_cos}",
  RewardGiven: "{giver} added {amount_cos} to the rewards",
  PoolOpened: "{validator} opened for delegations",
  PoolDeactivated: "{validator} closed for delegations",
  RevenueCredited: "Revenue was split, and {developer} received {developerPart_token}",
  RevenueClaimed: "{to} claimed {amount_token} of revenue",
  EpochClosed: "A week of revenue was settled with {amount_token}",
  NodeShareSet: "The node stakes’ share of revenue was set to {bps_percent}",
  TokenAllowed: "{token_symbol} is now accepted as revenue",
  "TokenAllowed:off": "{token_symbol} is no longer accepted as revenue",
  TreasuryPaid: "The treasury received {amount_token}",

  OperatorRegistered: "{operator} registered as a validator",
  OperatorSlashed: "{operator} was slashed {amount_coin} for an invalid or conflicting signature",
  AdmissionProposed: "{candidate} was proposed as a validator",
  AdmissionVoted: "{voter} voted for {candidate}",
  AdmissionExecuted: "{candidate} was admitted",
  PublicUrlSet: "{operator} set a new public URL",
  SignerChanged: "{operator} set a new signing key",
  StatusSet: "The status of {operator} changed",
  EpochPublished: "Signer set {epoch} was published",
  EpochRotated: "Signer set {epoch} became active",
  FloorRaised: "Older signer sets were invalidated",
  PauseDue: "Too many signers were slashed, so the lanes must be paused",
  PauseDone: "The lanes were paused after slashing",
  DowntimeLimitExceeded: "{operator} missed {missed} liveness checks",
  PeriodClosed: "Validator reward period {period} was closed",
  ProposerElected: "{proposer} was elected as the proposer",
  CheckOpened: "A liveness check was opened",
  SignaturesAdded: "Signatures were added to a liveness check",
  MessageSent: "A message was sent to {sendId_target}",
  MessageFunded: "A message’s fee was increased by {amount_coin}",
  MessageRetried: "A failed message was retried",
  BatchDelivered: "Messages {first} to {last} from {sourceChainId_chain} were delivered",
  "BatchDelivered:single": "Message {first} from {sourceChainId_chain} was delivered",
  ResultRecorded: "Messages {first} to {last} were acknowledged by {targetChainId_chain}",
  "ResultRecorded:single": "Message {first} was acknowledged by {targetChainId_chain}",
  FeesCredited: "{payee} earned {amount_coin} for delivering messages",
  FeesSet: "The fees to {chainId_chain} were set",
  LimitsSet: "The limits of the lane to {chainId_chain} were set",
  MinGasSet: "The minimum gas for messages from {chainId_chain} was set",
  LaneAdded: "A lane to {chainId_chain} opened",
  LanePauseSet: "The lane to {chainId_chain} was paused",
  "LanePauseSet:off": "The lane to {chainId_chain} was unpaused",

  BatchPosted: "Batch {number} was posted",
  BatchCertified: "Batch {number} was certified",
  FraudProven: "{prover} proved batch {number} invalid",
  ProofCommitted: "{by} committed to a fraud proof",
  RollupFrozen: "Layer 2 was frozen",
  MovesHaltSet: "Games are halted from {from_time} to {to_time}",
  BondPaid: "{poster} deposited a sequencer bond of {bond_coin}",
  BondWithdrawn: "{poster} withdrew a sequencer bond of {bond_coin}",
  LeavingAnnounced: "{poster} stopped posting batches",
  SequencerSet: "The sequencer {sequencer} was admitted",
  "SequencerSet:off": "The sequencer {sequencer} was removed",
  L1QueueEntryAdded: "Entry {number} was queued for layer 2",
  L1QueueGasPriceSet: "The gas price of the layer 1 queue was set",
  L1QueueFeesWithdrawn: "{to} received {amount_coin} in queue fees",
  Deposited: "{from} deposited {amount_asset} to layer 2",
  ItemDeposited: "{from} deposited {amount_items} to layer 2",
  AllowanceDeposited: "{from} allowed {amount_items} to be minted on layer 2",
  Refunded: "The layer 2 deposit in queue entry {entry} was refunded to {to}",
  ExitFilled: "{receiver} received a fast withdrawal",
  ExitClaimed: "A withdrawal of {amount_asset} by {owner} was finalized",
  ItemExitClaimed: "A withdrawal of {amount_items} by {owner} was finalized",
  ItemsOwed: "A payout of {amount_items} is held for {owner}",
  OwedItemsWithdrawn: "{owner} withdrew a held payout of {amount_items}",
  FeesClaimed: "Game {gameId} received {amount_asset} in fees from layer 2",
  AssetListed: "{token} was listed for layer 2",
  DepositCapSet: "The deposit cap of layer 2 was set to {cap_asset}",
  DepositsStoppedSet: "Deposits to layer 2 were stopped",
  "DepositsStoppedSet:off": "Deposits to layer 2 were resumed",
  GameListed: "Game {gameId} was listed for layer 2",
  GameClosed: "Game {gameId} was delisted from layer 2",
  GameReopened: "Game {gameId} was listed for layer 2",
  ItemListed: "{itemId_item} was listed for layer 2",
  PostingRepaid: "{receiver} was reimbursed {amount_coin} for posting batches",
  PostingRepaymentSet: "The share of fees for posting batches was set to {shareBps_percent}",
  SessionEscaped: "The wagers at table {leaf} were paid out on layer 1",

  GameRegistered: "{developer} registered game {gameId}",
  GameRetired: "Game {gameId} was retired",
  GameReinstated: "The guardian’s retirement of game {gameId} was reversed",
  DeveloperOffered: "Game {gameId} was offered to {developer}",
  DeveloperChanged: "{developer} took over game {gameId}",
  MetadataSet: "The metadata of game {gameId} changed",
  OperatorSet: "The operators of game {gameId} changed",
  SharesSet: "The developers’ share of revenue was set to {developerBps_percent}",
  GamePaid: "{payer} paid {received_token} to game {gameId}",
  SessionCreated: "Table {sessionId} was opened",
  PlayerJoined: "{account} joined table {sessionId}",
  PlayerLeft: "{account} left table {sessionId}",
  SessionStarted: "The game at table {sessionId} started",
  MoveMade: "{account} moved at table {sessionId}",
  MoveMissed: "A move was missed at table {sessionId}",
  SessionSettled: "The pot of table {sessionId} was paid",
  SessionVoided: "The game at table {sessionId} ended without a result",
  RakeCredited: "Game {gameId} earned {amount_token}",
  ChannelOpened: "A channel for game {gameId} was opened",
  DepositPaid: "A player deposited into a channel",
  DepositWithdrawn: "A player withdrew a deposit from a channel",
  ChannelFunded: "A channel was fully funded",
  Challenged: "A channel was disputed with state {version}",
  ChallengeResponded: "A dispute was answered with state {version}",
  MovePlayed: "A move was made in a dispute",
  MoveExpired: "A move was missed in a dispute",
  ChannelClosed: "A channel was closed and paid out",
  AchievementsEarned: "{account} earned achievements in game {gameId}",
  AchievementsGranted: "{account} earned achievements in game {gameId}",
  QuestDefined: "Game {gameId} created quest {questId}",
  QuestClaimed: "{account} completed quest {questId} and received {amount_items}",
  ItemDefined: "Game {gameId} created {itemId_item}",
  TransferSingle: "{from} sent {value_items} to {to}",
  "TransferSingle:mint": "Minted {value_items} to {to}",
  "TransferSingle:burn": "Burned {value_items} from {from}",
  TransferBatch: "{from} sent {values_itemList} to {to}",
  "TransferBatch:mint": "Minted {values_itemList} to {to}",
  "TransferBatch:burn": "Burned {values_itemList} from {from}",
  ApprovalForAll: "{account} allowed {operator} to transfer all items",
  "ApprovalForAll:off": "{account} revoked the approval for {operator} to transfer items",
  ConsentSet: "{holder} changed the approval for game {gameId} to consume items",
  Consumed: "Game {gameId} consumed {amounts_itemList} held by {holder}",
  Equipped: "{holder} equipped a character with {equipmentId_item}",
  Unequipped: "{by} unequipped {equipmentId_item}",
  Locked: "An item became non-transferable",
  AttributeSet: "An item’s metadata changed",
  BatchMetadataUpdate: "An item’s metadata changed",
  MetadataUpdate: "An item’s metadata changed",
  URI: "An item’s metadata changed",
  RoyaltySet: "The royalty of {itemId_item} was set to {bps_percent}",
  VoucherRedeemed: "A voucher of game {gameId} was redeemed",
  VoucherVoided: "A voucher of game {gameId} was cancelled",
  OrderFilled: "{taker} bought {amount_items} from {maker} for {total_token}",
  "OrderFilled:bid": "{maker} bought {amount_items} from {taker} for {total_token}",
  OrderCancelled: "{maker} cancelled the marketplace order {orderHash}",
  CounterRaised: "{maker} cancelled all marketplace orders",
  FeeSet: "The marketplace fee was set to {bps_percent}",
  "Marketplace.Deposited": "{account} deposited {amount_coin} to the marketplace",
  "Marketplace.FeesCredited": "Game {gameId} earned {amount_token}",

  RoleGranted: "A role was granted to {account}",
  RoleRevoked: "A role was revoked from {account}",
  RoleLabel: "A role was named",
  RoleAdminChanged: "A role’s settings changed",
  RoleGuardianChanged: "A role’s settings changed",
  RoleGrantDelayChanged: "A role’s settings changed",
  TargetFunctionRoleUpdated: "The roles that may call {target} changed",
  TargetAdminDelayUpdated: "The roles that may call {target} changed",
  TargetClosed: "The roles that may call {target} changed",
  OperationScheduled: "{caller} scheduled a call to {target} for {schedule_time}",
  OperationExecuted: "A scheduled call was executed",
  OperationCanceled: "A scheduled call was cancelled",
  AllOperationsCanceled: "All calls that {caller} had scheduled were cancelled",
  CouncilAppointed: "{council} became the security council until {expiresAt_time}",
  SuspensionSet: "The security council suspended {account} from scheduling calls until {until_time}",
  "SuspensionSet:lifted": "The security council lifted the suspension of {account}",
  DefaultAdminTransferScheduled: "A transfer of the token’s admin role to {newAdmin} was scheduled",
  DefaultAdminTransferCanceled: "A transfer of the token’s admin role was cancelled",
  DefaultAdminDelayChangeScheduled: "The delay for transferring the token’s admin role changed",
  DefaultAdminDelayChangeCanceled: "The delay for transferring the token’s admin role changed",
  EIP712DomainChanged: "The EIP-712 signing domain changed",
  AuthorityUpdated: "{authority} became the access manager",
  TreasurySet: "{treasury} became the treasury",
  NodeTreasurySet: "{treasury} became the treasury",
  CommunitySet: "{community} became the community’s account",
  RecipientSet: "{recipient} became the recipient",
  RegistrySet: "The contract was connected to {registry}",
  LivenessSet: "The contract was connected to {liveness}",
  VaultSet: "The contract was connected to {vault}",
  SlashersSet: "The contract was connected to {slashing}",
} satisfies EventSentences);
