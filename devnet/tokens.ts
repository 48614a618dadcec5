import { ContractFactory, ZeroAddress, parseEther } from "ethers";
import { connect, type ArtifactSource, type ContractTypes } from "../deploy/contracts";
import { ACCOUNTS, type LocalChain, type LocalChains } from "./network";

/** A QSC at home and its counterpart away, linked to each other. */
export interface LinkedToken {
  readonly symbol: string;
  readonly home: ContractTypes["QSC"];
  readonly remote: ContractTypes["QSC"];
}

/** COS, its lockbox, and its counterpart away. */
export interface LockedToken {
  readonly home: ContractTypes["COSToken"];
  readonly lockbox: ContractTypes["Lockbox"];
  readonly remote: ContractTypes["QSC"];
}

/** The tokens of `npm start`. */
export interface LocalTokens {
  /** Token exchanged between the chains. */
  readonly gold: LinkedToken;
  /** Token with a paused counterpart: exchanges fail there and are reclaimed. */
  readonly frost: LinkedToken;
  readonly cos: LockedToken;
}

const YEAR_SECONDS = 31_536_000;
// No delay: links and role changes take effect at once.
const ADMIN_DELAY_SECONDS = 0;
/** Daily limit of tokens released by each chain: all of them. */
const INBOUND = { capacity: parseEther("1000000"), window: 86_400 } as const;

/**
 * Certifies the issuer on both chains, creates the token at home (with all supply for alice) and away, and links the
 * two.
 */
export async function createLinkedToken(network: LocalChains, symbol: string, name: string): Promise<LinkedToken> {
  const { home, remote } = network;
  const [atHome, atRemote] = (await Promise.all(
    [home, remote].map((chain) => createToken(chain, BigInt(home.node.chainId), symbol, name, network.artifacts)),
  )) as [ContractTypes["QSC"], ContractTypes["QSC"]];
  const [linkHome, linkRemote] = await Promise.all([
    atHome.link(remote.node.chainId, await atRemote.getAddress(), INBOUND),
    atRemote.link(home.node.chainId, await atHome.getAddress(), INBOUND),
  ]);
  await Promise.all([linkHome.wait(), linkRemote.wait()]);
  return { symbol, home: atHome, remote: atRemote };
}

export async function createLocalTokens(chains: LocalChains): Promise<LocalTokens> {
  const gold = await createLinkedToken(chains, "GOLD", "Game Gold");
  const frost = await createLinkedToken(chains, "FROST", "Frozen Gold");
  await (await frost.remote.pause()).wait();
  return { gold, frost, cos: await lockCos(chains) };
}

async function lockCos({ home, remote, artifacts }: LocalChains): Promise<LockedToken> {
  const { token, gateway } = home.deployment;
  if (token === undefined) throw new Error("the home chain has no COS");
  // The symbol COS stays free for the reader of docs/bridge.md.
  const counterpart = await createToken(remote, BigInt(home.node.chainId), "WCOS", "Locked COS", artifacts);
  const issuer = home.account(ACCOUNTS.issuer);
  const roles = { admin: issuer, adminDelay: ADMIN_DELAY_SECONDS, pauser: issuer, linker: issuer };
  const links = [{ chainId: remote.node.chainId, counterpart, inbound: INBOUND }];
  const { abi, bytecode } = await artifacts("Lockbox");
  const created = await new ContractFactory(abi, bytecode, issuer).deploy(token.cos, gateway, roles, links);
  await Promise.all([
    created.waitForDeployment(),
    (await counterpart.link(home.node.chainId, created, INBOUND)).wait(),
  ]);
  return {
    home: token.cos,
    lockbox: await connect("Lockbox", await created.getAddress(), issuer, artifacts),
    remote: counterpart,
  };
}

async function createToken(
  chain: LocalChain,
  homeChainId: bigint,
  symbol: string,
  name: string,
  artifacts: ArtifactSource,
): Promise<ContractTypes["QSC"]> {
  const issuer = chain.account(ACCOUNTS.issuer);
  const issuerAddress = await issuer.getAddress();
  const factory = chain.deployment.qscFactory;
  const isHome = BigInt(chain.node.chainId) === homeChainId;
  const now = (await chain.provider.getBlock("latest"))?.timestamp ?? 0;
  const multisig = chain.account(ACCOUNTS.multisig);
  const subject = `0x${"00".repeat(32)}`;
  const certified = await factory.connect(multisig).certify(issuerAddress, now + YEAR_SECONDS, subject);
  await certified.wait();

  const { bytecode } = await artifacts("QSC");
  const created = await factory.connect(issuer).createQSC(
    {
      name,
      symbol,
      decimals: 18,
      homeChainId,
      cap: 0n,
      roles: {
        admin: issuerAddress,
        adminDelay: ADMIN_DELAY_SECONDS,
        freezer: issuerAddress,
        pauser: issuerAddress,
        banker: isHome ? issuerAddress : ZeroAddress,
        linker: issuerAddress,
      },
      holdings: isHome
        ? [{ account: await chain.account(ACCOUNTS.alice).getAddress(), amount: parseEther("1000000") }]
        : [],
    },
    bytecode,
  );
  await created.wait();
  return connect("QSC", await factory.tokenOf(symbol), issuer, artifacts);
}
