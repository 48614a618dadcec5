import { artifacts } from "hardhat";
import { abiOf } from "./views";

const PARTIES = "address indexed recipient, address indexed attester, bytes32 uid, bytes32 indexed schemaUID";
const EXACT_IN = "uint256 amountOutMin, address[] path, address to, uint256 deadline";

/** ABIs that are not in the build. For third-party contracts, they list only the members that this project uses. */
const HAND_WRITTEN = {
  // The events by which a Safe and an ERC-4337 entry point report the outcome of an account's call.
  AccountEvents: [
    "event ExecutionSuccess(bytes32 indexed txHash, uint256 payment)",
    "event ExecutionFailure(bytes32 indexed txHash, uint256 payment)",
    "event UserOperationEvent(bytes32 indexed userOpHash, address indexed sender, address indexed paymaster, uint256 nonce, bool success, uint256 actualGasCost, uint256 actualGasUsed)",
  ],
  // Message attributes, as documented in `IOutbox`. They are encoded like calls.
  Attributes: [
    "function gasLimit(uint256 value)",
    "function deadline(uint256 value)",
    "function reclaimable(bool value)",
  ],
  // The Ethereum Attestation Service. These members are the same in EAS 1.4.0 and in BAS (EAS 1.3.0).
  EAS: [
    `event Attested(${PARTIES})`,
    `event Revoked(${PARTIES})`,
    "function attest((bytes32 schema, (address recipient, uint64 expirationTime, bool revocable, bytes32 refUID, bytes data, uint256 value) data) request) payable returns (bytes32)",
    "function multiRevoke((bytes32 schema, (bytes32 uid, uint256 value)[] data)[] requests) payable",
    "function getAttestation(bytes32 uid) view returns ((bytes32 uid, bytes32 schema, uint64 time, uint64 expirationTime, uint64 revocationTime, bytes32 refUID, address recipient, address attester, bool revocable, bytes data))",
    "function getSchemaRegistry() view returns (address)",
  ],
  SchemaRegistry: [
    "function register(string schema, address resolver, bool revocable) returns (bytes32)",
    "function getSchema(bytes32 uid) view returns ((bytes32 uid, address resolver, bool revocable, string schema))",
  ],
  // Safe 1.4.1, its proxy factory and `MultiSendCallOnly`.
  Safe: [
    "function proxyCreationCode() view returns (bytes)",
    "function createProxyWithNonce(address singleton, bytes initializer, uint256 saltNonce) returns (address)",
    "function multiSend(bytes transactions)",
    "function masterCopy() view returns (address)",
    "function getStorageAt(uint256 slot, uint256 words) view returns (bytes)",
    "function getThreshold() view returns (uint256)",
    "function nonce() view returns (uint256)",
    "function setup(address[] owners, uint256 threshold, address to, bytes data, address fallbackHandler, address paymentToken, uint256 payment, address paymentReceiver)",
    "function enableModule(address module)",
    "function addOwnerWithThreshold(address owner, uint256 threshold)",
    "function removeOwner(address previous, address owner, uint256 threshold)",
    "function swapOwner(address previous, address oldOwner, address newOwner)",
    "function changeThreshold(uint256 threshold)",
    "function execTransaction(address to, uint256 value, bytes data, uint8 operation, uint256 safeTxGas, uint256 baseGas, uint256 gasPrice, address gasToken, address refundReceiver, bytes signatures)",
    "function getTransactionHash(address to, uint256 value, bytes data, uint8 operation, uint256 safeTxGas, uint256 baseGas, uint256 gasPrice, address gasToken, address refundReceiver, uint256 nonce) view returns (bytes32)",
  ],
  // The functions with which a deployment finds out who controls a Safe.
  SafeControl: [
    "function getOwners() view returns (address[])",
    "function getThreshold() view returns (uint256)",
    "function getModulesPaginated(address start, uint256 pageSize) view returns (address[] modules, address next)",
  ],
  // The members that Uniswap v2 and PancakeSwap v2 have in common.
  SwapRouter: [
    "function factory() view returns (address)",
    "function WETH() view returns (address)",
    "function getAmountsOut(uint256 amountIn, address[] path) view returns (uint256[])",
    `function swapExactETHForTokensSupportingFeeOnTransferTokens(${EXACT_IN}) payable`,
    `function swapExactTokensForETHSupportingFeeOnTransferTokens(uint256 amountIn, ${EXACT_IN})`,
    `function swapExactTokensForTokensSupportingFeeOnTransferTokens(uint256 amountIn, ${EXACT_IN})`,
    "function addLiquidity(address a, address b, uint256 amountADesired, uint256 amountBDesired, uint256 amountAMin, uint256 amountBMin, address to, uint256 deadline)",
    "function addLiquidityETH(address token, uint256 amountTokenDesired, uint256 amountTokenMin, uint256 minNative, address to, uint256 deadline) payable",
  ],
  SwapFactory: ["function getPair(address a, address b) view returns (address)"],
  SwapPair: [
    "function getReserves() view returns (uint112 reserve0, uint112 reserve1, uint32 time)",
    "event Swap(address indexed sender, uint256 amount0In, uint256 amount1In, uint256 amount0Out, uint256 amount1Out, address indexed to)",
  ],
  // The functions of a pair, of its tokens and of the wrapped native token that set the price of a nearly empty pool.
  SwapReserves: [
    "function sync()",
    "function balanceOf(address account) view returns (uint256)",
    "function transfer(address to, uint256 amount)",
    "function deposit() payable",
  ],
  // No contract emits this event. The indexer derives one per swap from the pools' events. The zero address stands for
  // the native token.
  Swapped: ["event Swapped(address to, address tokenIn, uint256 amountIn, address tokenOut, uint256 amountOut)"],
} as const;

/** Returns the signatures of the ABIs that `protocol/abi` contains in addition to this project's own contracts. */
export async function additionalAbis(): Promise<Readonly<Record<string, readonly string[]>>> {
  return {
    ...HAND_WRITTEN,
    GameRules: [
      ...(await compiled("IGame")),
      ...(await compiled("IGameItems")),
      ...(await compiled("IGameScore")),
      ...(await compiled("IGameAchievements")),
      ...(await compiled("ILiveGame")),
    ],
    // These excerpts keep the browser from loading a large ABI for a few of its members.
    AccessChecks: await excerpt("AccessManager", ["canCall(", "AccessManagerAlreadyScheduled("]),
    AllowedTokens: await excerpt("RevenueSplitter", ["isTokenAllowed("]),
    BridgeableToken: await excerpt("QSC", [
      "ERC20ExceededSafeSupply(",
      "ERC20InsufficientAllowance(",
      "ERC20InsufficientBalance(",
      "ERC20InvalidReceiver(",
      "ERC7943InsufficientUnfrozenBalance(",
      "balanceOf(",
      "spendable(",
    ]),
    GatewayMessaging: await excerpt("Gateway", [
      "DeadlineOutOfRange(",
      "GasLimitTooHigh(",
      "InvalidRecipient(",
      "InvalidTopUp(",
      "LaneFull(",
      "LanePaused(",
      "MessageExpired(",
      "MessageMalformed(",
      "NotPending(",
      "NotRetriable(",
      "PayloadTooLong(",
      "RetryFailed(",
      "UnknownLane(",
      "WrongFee(",
      "MessageSent(",
      "currentEpoch(",
      "epochValidUntil(",
      "feeOf(",
      "laneChainIds(",
      "laneState(",
      "retriable(",
      "retry(",
      "statusOf(",
      "topUp(",
    ]),
    NameLookup: await excerpt("Names", ["addr(bytes32 node)", "primaryOf("]),
    // The functions with which a studio collects its income. Several contracts share `creditRevenue`, `owed` and `withdraw`.
    StudioRevenue: [
      ...(await excerpt("GameEngine", ["rakeDue("])),
      ...(await excerpt("Marketplace", ["creditRevenue(", "feesOf(", "owed(", "withdraw("])),
    ],
    TokenTransferErrors: await excerpt("COSToken", ["ERC20InsufficientBalance(", "ERC20InsufficientAllowance("]),
  };
}

async function compiled(contract: string): Promise<readonly string[]> {
  return abiOf(await artifacts.readArtifact(contract));
}

/** Selects members of a compiled contract by the start of their signatures. */
async function excerpt(contract: string, starts: readonly string[]): Promise<readonly string[]> {
  const signatures = await compiled(contract);
  return starts.map((start) => {
    const found = signatures.find((signature) => signature.replace(/^\w+ /, "").startsWith(start));
    if (found === undefined) throw new Error(`${contract} has no member "${start}". Update additionalAbis.ts.`);
    return found;
  });
}
