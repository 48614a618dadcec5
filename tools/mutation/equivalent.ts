import { APP_MUTATIONS } from "./apps";
import { EQUIVALENT_IN_HIDDEN_MOVE_GAMES } from "./equivalentHiddenMoves";
import { EQUIVALENT_IN_LEDGER } from "./equivalentLedger";
import { EQUIVALENT_IN_PUTT_AND_CYCLES } from "./equivalentPuttAndCycles";
import type { Equivalent } from "./target";

/** Equivalent mutants by source. */
export const EQUIVALENT: Readonly<Record<string, readonly Equivalent[]>> = {
  "access/CouncilAccessManager.sol": [
    [
      "if (until > councilExpiresAt) until = councilExpiresAt;",
      "if (until >= councilExpiresAt) until = councilExpiresAt;",
      "assigns the value that it already has",
    ],
  ],
  "crosschain/Inbox.sol": [
    [
      "if (gasLimit < minGas) gasLimit = minGas;",
      "if (gasLimit <= minGas) gasLimit = minGas;",
      "assigns the value that it already has",
    ],
    [
      "if (last > inSeq) lane.inSeq = last;",
      "if (last >= inSeq) lane.inSeq = last;",
      "writes the value that is there already",
    ],
    [
      "if (block.chainid == DEPLOYED_CHAIN_ID) return DEPLOYED_DOMAIN;",
      "if (false) return DEPLOYED_DOMAIN;",
      "computes the cached value again",
    ],
    [
      "if (gasleft() < required) revert InsufficientGas(message.seqOf(), gasleft(), required);",
      "if (gasleft() <= required) revert InsufficientGas(message.seqOf(), gasleft(), required);",
      "only needs one more unit of gas",
    ],
  ],
  "layer2/BlobSegments.sol": [
    [
      "data = new bytes(count * ELEMENT_BYTES + 1);",
      "data = new bytes(count * ELEMENT_BYTES + 0);",
      "the last element then writes its trailing zero into free memory",
    ],
    [
      "data = new bytes(count * ELEMENT_BYTES + 1);",
      "data = new bytes(count * ELEMENT_BYTES + 2);",
      "no caller reads the length or the extra byte",
    ],
  ],
  "crosschain/Quorum.sol": [
    [
      "$.opensAt = (opensAt > since ? opensAt : since) + ROTATION_DELAY;",
      "$.opensAt = (opensAt >= since ? opensAt : since) + ROTATION_DELAY;",
      "chooses between equal values",
    ],
    [
      "if (ending.validUntil > end) ending.validUntil = end;",
      "if (ending.validUntil >= end) ending.validUntil = end;",
      "writes the value that is there already",
    ],
  ],
  "crosschain/libraries/FeeLedger.sol": [
    [
      "uint256 private constant PER_WORD = 4;",
      "uint256 private constant PER_WORD = 1;",
      "a word for each fee only costs gas",
    ],
    [
      "if (!lane.hasFees) lane.hasFees = true;",
      "if (true) lane.hasFees = true;",
      "writes the value that is there already",
    ],
  ],
  "crosschain/libraries/SignerSet.sol": [
    ["new bytes(length + 11)", "new bytes(length + 1)", "the last word's padding then writes zeros into free memory"],
    ["length -= PREFIX_BYTES;", "", "`count` rounds the surplus down, and no caller reads it"],
    ["length -= PREFIX_BYTES;", "length += PREFIX_BYTES;", "`count` rounds the surplus down, and no caller reads it"],
  ],
  "crosschain/libraries/RecipientCall.sol": [
    [
      "bytes memory sender = CompactAddress.format(source, address(0));",
      "bytes memory sender = CompactAddress.format(source, address(1));",
      "`fill` overwrites the account",
    ],
    [
      "mstore(add(add(at, 0x20), payload.length), 0)",
      "mstore(add(add(at, 0x20), payload.length), 1)",
      "the padding has at most 31 bytes, so the last byte is not sent",
    ],
    ["mstore(0, 0)", "mstore(1, 0)", "the word counts only if the call has overwritten all of it"],
    ["mstore(0, 0)", "mstore(0, 1)", "the word counts only if the call has overwritten all of it"],
  ],
  "crosschain/libraries/CompactSignature.sol": [
    ["mstore(0, 0)", "mstore(1, 0)", "the byte that stays is no part of an address, and no member is zero"],
  ],
  "qsc/QSC.sol": [
    [
      "if (from != address(0) && _frozen[from] != 0) {",
      "if (true) {",
      "without a frozen amount or a balance, `free` is the balance, so nothing reverts",
    ],
    [
      "if (from != address(0) && _frozen[from] != 0) {",
      "if (from != address(0) || _frozen[from] != 0) {",
      "without a frozen amount or a balance, `free` is the balance, so nothing reverts",
    ],
    ["if (from == to || value == 0) return;", "if (false) return;", "records an unchanged balance"],
    ["if (from == to || value == 0) return;", "if (from == to && value == 0) return;", "records an unchanged balance"],
    [
      "if (to != address(0)) _recordBalance(to);",
      "if (true) _recordBalance(to);",
      "records the zero address's balance, which is always 0",
    ],
  ],
  "crosschain/Outbox.sol": [
    [
      "if (failures != 0) _recordFailures(lane, first, failures);",
      "if (true) _recordFailures(lane, first, failures);",
      "saves gas only: no bit is set",
    ],
    [
      "if (lane.hasFees) _credit(lane, first, last, payout);",
      "if (true) _credit(lane, first, last, payout);",
      "saves gas only: a lane without fees sums up to 0",
    ],
    ["if (shift != 0) {", "if (true) {", "a shift by 256 gives 0"],
    [
      "if (high != 0) lane.failures[(first >> 8) + 1] |= high;",
      "if (true) lane.failures[(first >> 8) + 1] |= high;",
      "saves gas only: no bit is set",
    ],
  ],
  "layer2/RollupVault.sol": [
    [
      "for (uint256 i = 0; i < count; ++i) if (_tokens[i] == token) revert AssetListedAlready(token, uint32(i));",
      "for (uint256 i = 1; i < count; ++i) if (_tokens[i] == token) revert AssetListedAlready(token, uint32(i));",
      "asset 0 is the zero address, which has no code and is refused before",
    ],
    [
      "(address receiver, ) = ASSETS.royaltyInfo(itemId, 0);",
      "(address receiver, ) = ASSETS.royaltyInfo(itemId, 1);",
      "the receiver does not depend on the price",
    ],
  ],
  "layer2/libraries/ItemPayment.sol": [
    [
      "paid := call(GAS, assets, 0, add(input, 32), mload(input), 0, 0)",
      "paid := call(GAS, assets, 0, add(input, 32), mload(input), 1, 0)",
      "the offset of an empty output is not used",
    ],
    [
      "paid := call(GAS, assets, 0, add(input, 32), mload(input), 0, 0)",
      "paid := call(GAS, assets, 0, add(input, 32), mload(input), 0, 1)",
      "writes a byte of scratch space that nothing reads",
    ],
  ],
  "layer2/Rollup.sol": [
    [
      "if (latest.time > min) min = latest.time;",
      "if (latest.time >= min) min = latest.time;",
      "assigns an equal value",
    ],
    [
      "if (reachedAt < since) since = reachedAt;",
      "if (reachedAt <= since) since = reachedAt;",
      "assigns an equal value",
    ],
    [
      "if (frozen) word |= 1 << 240;",
      "if (frozen) word |= 2 << 240;",
      "every reader takes any bit of the flag's byte as true",
    ],
  ],
  "layer2/L1Queue.sol": [
    [
      "if (burned != 0) Address.sendValue(payable(BURNED), burned);",
      "if (true) Address.sendValue(payable(BURNED), burned);",
      "sends 0 to an address without code",
    ],
    [
      "if (burned != 0) Address.sendValue(payable(BURNED), burned);",
      "if (burned != 1) Address.sendValue(payable(BURNED), burned);",
      "a multiple of a meter is never 1, and 0 goes to an address without code",
    ],
  ],
  "token/libraries/BoundedPayment.sol": [
    [
      "paid := call(limit, to, amount, 0, 0, 0, 0)",
      "paid := call(limit, to, amount, 1, 0, 0, 0)",
      "the offset of an empty input is not used",
    ],
    [
      "paid := call(limit, to, amount, 0, 0, 0, 0)",
      "paid := call(limit, to, amount, 0, 0, 1, 0)",
      "the offset of an empty output is not used",
    ],
    [
      "paid := call(limit, to, amount, 0, 0, 0, 0)",
      "paid := call(limit, to, amount, 0, 0, 0, 1)",
      "writes a byte of scratch space that nothing reads",
    ],
    ["mstore(0, 0)", "mstore(1, 0)", "the word counts only if the answer has overwritten all of it"],
    ["mstore(0, 0)", "mstore(0, 1)", "the word counts only if the answer has overwritten all of it"],
    [
      "paid := and(paid, or(noReturnData, and(gt(returndatasize(), 31), eq(mload(0), 1))))",
      "paid := and(paid, or(noReturnData, and(gt(returndatasize(), 1), eq(mload(0), 1))))",
      "a short answer leaves the word's last byte 0, so the word is not 1",
    ],
  ],
  "token/Payouts.sol": [
    [
      "if (amount != 0) _setOwed(account, token, _owedTo(account, token) + amount);",
      "if (true) _setOwed(account, token, _owedTo(account, token) + amount);",
      "adding zero changes no amount: the condition only saves gas",
    ],
  ],
  "token/libraries/EmissionSchedule.sol": [
    [
      "if (timestamp < end) {",
      "if (timestamp <= end) {",
      "in a phase's last second the share of what is left is all of it: the same amount is emitted, and the cursor, left in a finished phase, moves on with the next call",
    ],
  ],
  "staking/RevenueSplitter.sol": [
    [
      "if (amount != 0) sum += amount * (integral - target.integralAt(epoch));",
      "if (true) sum += amount * (integral - target.integralAt(epoch));",
      "adds 0 times what the pool always answers: its integral at the start of a week that it has reached",
    ],
    [
      "if (treasuryPart != 0) treasuryDue[token] += treasuryPart;",
      "if (true) treasuryDue[token] += treasuryPart;",
      "adds zero",
    ],
    ["if (amount != 0) {", "if (true) {", "an empty epoch rolls and adds zero"],
    [
      "if (rolled != 0) _streams[token][epoch + 1][uint256(pool)] += uint128(rolled);",
      "if (true) _streams[token][epoch + 1][uint256(pool)] += uint128(rolled);",
      "adds zero",
    ],
    [
      "if (open < needed) open = _close(pool, target, token, Math.min(needed, open + MAX_CLOSED_BY_CLAIM));",
      "if (true) open = _close(pool, target, token, Math.min(needed, open + MAX_CLOSED_BY_CLAIM));",
      "then there is no epoch to close",
    ],
    [
      "if (open < needed) open = _close(pool, target, token, Math.min(needed, open + MAX_CLOSED_BY_CLAIM));",
      "if (open <= needed) open = _close(pool, target, token, Math.min(needed, open + MAX_CLOSED_BY_CLAIM));",
      "then there is no epoch to close",
    ],
  ],
  "staking/libraries/WeekHistory.sol": [
    [
      "if (week >= lastWeek) return last;",
      "if (week > lastWeek) return last;",
      "of the last knot's own week the search finds that knot: its first and its last candidate are the last knot",
    ],
    [
      "uint256 skipped = lastWeek - first - last;",
      "uint256 skipped = lastWeek + first - last;",
      "only widens the search",
    ],
    [
      "uint256 skipped = lastWeek - first - last;",
      "uint256 skipped = lastWeek - first + last;",
      "only widens the search",
    ],
    [
      "uint256 high = Math.min(last, week - first);",
      "uint256 high = Math.min(last, week + first);",
      "only widens the search",
    ],
    [
      "uint256 middle = Math.average(low, high + 1);",
      "uint256 middle = Math.average(low, high + 2);",
      "still above `low` and at most `high`",
    ],
  ],
  "staking/libraries/Accrual.sol": [
    ["if (to == from) return;", "if (false) return;", "no time adds nothing, and a running stream ends later"],
    [
      "if (weight == 0) self.idle = uint64(idleThen);",
      "if (true) self.idle = uint64(idleThen);",
      "writes the value that is there already",
    ],
    [
      "if (paidRate != rate) self.undistributed += uint104((rate - paidRate) * elapsed);",
      "if (true) self.undistributed += uint104((rate - paidRate) * elapsed);",
      "adds zero",
    ],
  ],
  "staking/NodeStaking.sol": [
    [
      "if (stake.owner == address(0)) return (0, 0);",
      "if (stake.owner == address(0)) return (0, 1);",
      "the end of position 0 is not read",
    ],
    [
      "return weight < FLOOR_WEIGHT ? (rate * weight) / FLOOR_WEIGHT : rate;",
      "return weight <= FLOOR_WEIGHT ? (rate * weight) / FLOOR_WEIGHT : rate;",
      "chooses between equal values",
    ],
  ],
  "validators/Liveness.sol": [
    [
      "if (epoch != known) (known, operators) = (epoch, _operatorsOf(epoch));",
      "if (true) (known, operators) = (epoch, _operatorsOf(epoch));",
      "reads the same operators again",
    ],
    [
      "if (block.number > FRESH_BLOCKS && block.number - FRESH_BLOCKS > min) min = block.number - FRESH_BLOCKS;",
      "if (block.number >= FRESH_BLOCKS && block.number - FRESH_BLOCKS > min) min = block.number - FRESH_BLOCKS;",
      "a difference of zero is not above `min`",
    ],
    [
      "if (block.number > FRESH_BLOCKS && block.number - FRESH_BLOCKS > min) min = block.number - FRESH_BLOCKS;",
      "if (block.number > FRESH_BLOCKS && block.number - FRESH_BLOCKS >= min) min = block.number - FRESH_BLOCKS;",
      "writes the value that is there already",
    ],
    [
      "uint256 private constant WINDOW_MASK = (1 << WINDOW_CHECKS) - 1;",
      "uint256 private constant WINDOW_MASK = (1 << WINDOW_CHECKS) - 2;",
      "the shift has cleared the lowest bit",
    ],
    [
      "for (uint256 i = 0; i < set.length; ++i) {",
      "for (uint256 i = 0; i <= set.length; ++i) {",
      "no bit is set beyond the set",
    ],
  ],
  "validators/libraries/RoundRobin.sol": [
    [
      "if (chosen != address(0)) self.credit[chosen] -= total;",
      "if (true) self.credit[chosen] -= total;",
      "without members the total is zero",
    ],
    [
      "if (chosen != address(0)) self.credit[chosen] -= total;",
      "if (chosen != address(1)) self.credit[chosen] -= total;",
      "without members the total is zero, and a precompile is no member",
    ],
  ],
  "validators/libraries/InvalidStatement.sol": [
    [
      "if (end <= lane.outSeq) endAcc = gateway.checkpoint(uint64(target.chainId), index);",
      "if (end < lane.outSeq) endAcc = gateway.checkpoint(uint64(target.chainId), index);",
      "a checkpoint at the outbox's end is its accumulator",
    ],
  ],
  "validators/Delegation.sol": [
    [
      "uint256 change = commissionBps > present ? commissionBps - present : present - commissionBps;",
      "uint256 change = commissionBps >= present ? commissionBps - present : present - commissionBps;",
      "chooses between equal values",
    ],
    [
      "if (stood != 0) position.shareSeconds += uint160(stood);",
      "if (true) position.shareSeconds += uint160(stood);",
      "adds zero",
    ],
    ["if (until <= from) return;", "if (until < from) return;", "adds zero, and writes the time that is there already"],
    ["if (commission != 0) {", "if (true) {", "adds zero"],
    ["if (leaving != address(0)) {", "if (true) {", "address zero has no pool"],
    ["if (leaving != address(0)) {", "if (leaving != address(1)) {", "neither address can register a pool"],
    ["if (entering != address(0)) {", "if (true) {", "address zero has no pool"],
    ["if (entering != address(0)) {", "if (entering != address(1)) {", "neither address can register a pool"],
    [
      "if (block.timestamp < runningEnd) total += running * (runningEnd - block.timestamp);",
      "if (block.timestamp <= runningEnd) total += running * (runningEnd - block.timestamp);",
      "adds zero",
    ],
    ["if (position.shares != 0 || position.shareSeconds != 0) {", "if (true) {", "an empty position earns nothing"],
    ["if (position.since != block.timestamp) {", "if (true) {", "the entry is overwritten before it is read"],
    [
      "if (position.since != 0) position.past.push(position.since, uint208(held));",
      "if (true) position.past.push(position.since, uint208(held));",
      "records no shares at time zero, as an empty history answers",
    ],
    [
      "if (position.since != 0) position.past.push(position.since, uint208(held));",
      "if (position.since != 1) position.past.push(position.since, uint208(held));",
      "records no shares at time zero, as an empty history answers",
    ],
    ["if (until <= from) return;", "if (false) return;", "`until` is never before `from`"],
  ],
  "validators/ValidatorRegistry.sol": [
    [
      "if (epoch > 1 && _hasKeyOf(GATEWAY.signersOf(epoch - 1), account)) _latest.isPreviousSlashed = true;",
      "if (epoch >= 1 && _hasKeyOf(GATEWAY.signersOf(epoch - 1), account)) _latest.isPreviousSlashed = true;",
      "epoch 0 has no signers",
    ],
    [
      "if (epoch > 1 && _hasKeyOf(GATEWAY.signersOf(epoch - 1), account)) _latest.isPreviousSlashed = true;",
      "if (epoch > 0 && _hasKeyOf(GATEWAY.signersOf(epoch - 1), account)) _latest.isPreviousSlashed = true;",
      "epoch 0 has no signers",
    ],
    [
      "if (validUntil != 0) signers = GATEWAY.signersOf(epoch);",
      "if (true) signers = GATEWAY.signersOf(epoch);",
      "the registry's gateway has no signers for an epoch that the registry did not publish",
    ],
    [
      "if (validUntil != 0) signers = GATEWAY.signersOf(epoch);",
      "if (validUntil != 1) signers = GATEWAY.signersOf(epoch);",
      "the registry's gateway has no signers for an epoch that the registry did not publish",
    ],
    [
      "if (entering != address(0) && entering < before[i]) {",
      "if (entering != address(0) && entering <= before[i]) {",
      "a key that enters has no seat: a key is used once, and its operator had none",
    ],
    [
      "if (!free) (, greatest) = _weakestActive();",
      "if (true) (, greatest) = _weakestActive();",
      "where a seat is free the first on standby is taken whatever `greatest` is, and its bond replaces that",
    ],
    [
      "bool stands = status > OperatorStatus.Candidate && status < OperatorStatus.Slashed;",
      "bool stands = status > OperatorStatus.Candidate && status <= OperatorStatus.Slashed;",
      "a slashed node has no principal",
    ],
    ["uint256 greatest = 0;", "uint256 greatest = 1;", "overwritten before it decides anything"],
  ],
  "game/libraries/GameCall.sol": [
    [
      "if staticcall(callGas, shr(96, shl(96, rules)), add(input, 32), mload(input), 0, 0) {",
      "if staticcall(callGas, shr(96, shl(96, rules)), add(input, 32), mload(input), 1, 0) {",
      "the output area is empty, so its offset has no effect",
    ],
    [
      "if staticcall(callGas, shr(96, shl(96, rules)), add(input, 32), mload(input), 0, 0) {",
      "if staticcall(callGas, shr(96, shl(96, rules)), add(input, 32), mload(input), 0, 1) {",
      "copies one byte into the scratch space, which is always written before it is read",
    ],
    [
      "mstore(0x40, and(add(add(returnData, size), 63), not(31)))",
      "mstore(0x40, and(add(add(returnData, size), 63), not(1)))",
      "reserves up to 30 more bytes, and no code needs an aligned free memory pointer",
    ],
  ],
  "game/libraries/PurityChecker.sol": [
    [
      "mstore(end, not(0))",
      "mstore(end, not(1))",
      "turns one byte after the code into INVALID, so the scan stops at the next byte, which is also after the code",
    ],
    [
      "mstore(add(end, 32), not(0))",
      "mstore(add(end, 1), not(0))",
      "still writes 33 forbidden bytes, and a final PUSH32 skips only 32 of them",
    ],
    [
      "mstore(add(end, 32), not(0))",
      "mstore(add(end, 32), not(1))",
      "changes the 64th byte after the code, and the scan stops at the 33rd at the latest",
    ],
    [
      "mstore(0x40, and(add(end, 95), not(31)))",
      "mstore(0x40, and(add(end, 95), not(1)))",
      "reserves up to 30 more bytes, and no code needs an aligned free memory pointer",
    ],
  ],
  "game/samples/TicTacToe.sol": [
    [
      "if (cell > FULL || (board.first | board.second) & cell != 0) revert GameErrors.IllegalMove(move);",
      "if (cell >= FULL || (board.first | board.second) & cell != 0) revert GameErrors.IllegalMove(move);",
      "`cell` is a power of two, so it never equals 511",
    ],
    [
      "uint256 lines = cells < 256 ? LINES_LOW : LINES_HIGH;",
      "uint256 lines = cells <= 256 ? LINES_LOW : LINES_HIGH;",
      "256 selects bit 0, which is clear in both tables",
    ],
  ],
  "game/samples/RockPaperScissors.sol": [
    [
      "if (player >= PLAYERS || waiting & (1 << player) == 0) revert GameErrors.NotYourTurn(player, _turn(waiting));",
      "if (player > PLAYERS || waiting & (1 << player) == 0) revert GameErrors.NotYourTurn(player, _turn(waiting));",
      "`waiting` has only bits 0 and 1, so the second condition rejects player 2 with the same error",
    ],
    [
      "bool second = game.late == 0 ? game.wins[1] > game.wins[0] : game.late == 1;",
      "bool second = game.late == 0 ? game.wins[1] >= game.wins[0] : game.late == 1;",
      "equal wins without a late player take the other branch",
    ],
    [
      "return (first > second ? first - second : second - first) > game.rounds - game.played;",
      "return (first >= second ? first - second : second - first) > game.rounds - game.played;",
      "both differences are 0 if the wins are equal",
    ],
  ],
  "game/GameAssets.sol": [
    ["} else if (id.isKind(Kind.Character)) {", "} else if (true) {", "only characters have outfits"],
  ],
  "game/Marketplace.sol": [
    [
      "(state.bnb, state.known) = (uint128(amount), true);",
      "(state.bnb, state.known) = (uint128(amount), false);",
      "the flag is never read: it only saves gas",
    ],
    [
      "if (sale.fee != 0) feesOf[AssetId.gameOf(order.id)][order.token] += sale.fee;",
      "if (true) feesOf[AssetId.gameOf(order.id)][order.token] += sale.fee;",
      "adds zero",
    ],
  ],
  "game/libraries/AccountSignature.sol": [
    [
      "account.code.length != 0 && SignatureChecker.isValidERC1271SignatureNowCalldata(account, digest, signature);",
      "account.code.length != 1 && SignatureChecker.isValidERC1271SignatureNowCalldata(account, digest, signature);",
      "code of at most one byte returns nothing; a precompile would need a hash with 28 zero bytes to approve",
    ],
  ],
  "game/GameEngine.sol": [
    [
      "if (rake != 0) rakeDue[session.gameId][token] += rake;",
      "if (true) rakeDue[session.gameId][token] += rake;",
      "adds zero",
    ],
    [
      "if (!ok) revert StartRejected(gameId);",
      "if (false) revert StartRejected(gameId);",
      "the state is empty then and has no outcome, which gives the same error",
    ],
  ],
  "game/StateChannels.sol": [
    [
      "if (status.phase == ChannelPhase.Disputed) {",
      "if (true) {",
      "a state is stored after a move only if its round runs, and rules are pure",
    ],
    [
      "if (status.phase != ChannelPhase.Open) status.stateHash = 0;",
      "if (true) status.stateHash = 0;",
      "the hash of an open channel is zero already",
    ],
    [
      "if (state.gameState.length == 0) return (true, state.balances);",
      "if (false) return (true, state.balances);",
      "an empty state has no outcome, which gives the same result",
    ],
    [
      "for (uint256 i = 0; i < state.balances.length; ++i) {",
      "for (uint256 i = 1; i < state.balances.length; ++i) {",
      "the sum is checked, so the other balances determine the first",
    ],
  ],
  "game/GameQuests.sol": [
    [
      "uint256 sessions = terms.played > terms.won ? terms.played : terms.won;",
      "uint256 sessions = terms.played >= terms.won ? terms.played : terms.won;",
      "chooses between equal values",
    ],
    [
      "if (bits & 1 != 0 && earnedAt[gameId][account][bit] < timestamp) earnedAt[gameId][account][bit] = timestamp;",
      "if (bits & 1 != 0 && earnedAt[gameId][account][bit] <= timestamp) earnedAt[gameId][account][bit] = timestamp;",
      "writes the time that is there already once more",
    ],
  ],
  ...EQUIVALENT_IN_HIDDEN_MOVE_GAMES,
  ...EQUIVALENT_IN_LEDGER,
  ...EQUIVALENT_IN_PUTT_AND_CYCLES,
  ...Object.fromEntries(APP_MUTATIONS.flatMap(({ equivalent = {} }) => Object.entries(equivalent))),
};
