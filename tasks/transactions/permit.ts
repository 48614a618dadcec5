import { Signature, TypedDataEncoder, ZeroHash } from "ethers";
import { connect } from "../../deploy/contracts";
import type { Permit } from "../../sdk/chain/preparedCall";
import type { Session } from "../session";
import { lostEndpoint } from "../../sdk/chain/rpcErrors";
import { currentDryRun } from "../dryRun/dryRun";
import { assumeAllowance } from "./assumedAllowance";

/** How long a permit stays valid. This gives the user time to confirm the transaction that includes it. */
const PERMIT_SECONDS = 3_600n;
/** The gas that a valid permit adds to a call, mostly for storing its nonce and the allowance. */
const PERMIT_GAS = 40_000n;
/** Common EIP-712 domain versions. Most tokens do not expose theirs. */
const VERSIONS = ["1", "2"];
const TYPES = {
  Permit: [
    { name: "owner", type: "address" },
    { name: "spender", type: "address" },
    { name: "value", type: "uint256" },
    { name: "nonce", type: "uint256" },
    { name: "deadline", type: "uint256" },
  ],
};

/**
 * Signs an EIP-2612 permit for exactly `value`. Returns undefined if the token does not accept the permit or the wallet
 * does not sign it. A dry run gets an empty signature, because a simulation would give a real one to the RPC endpoint.
 */
export async function signPermit(
  session: Session,
  token: string,
  spender: string,
  value: bigint,
): Promise<Permit | undefined> {
  const erc20 = await connect("QSC", token, session.provider, session.artifacts);
  const signer = await session.signer();
  const owner = signer.address;
  const deadline = (await session.time()) + PERMIT_SECONDS;
  const dryRun = currentDryRun();
  try {
    const [name, separator, nonce] = await Promise.all([erc20.name(), erc20.DOMAIN_SEPARATOR(), erc20.nonces(owner)]);
    const domains = VERSIONS.map((version) => ({ name, version, chainId: session.chainId, verifyingContract: token }));
    const domain = domains.find((each) => TypedDataEncoder.hashDomain(each) === separator);
    if (domain === undefined) return undefined;
    if (dryRun !== undefined) {
      dryRun.addAction(`sign a permit for ${spender}, which replaces the empty signature in the next transaction`);
      dryRun.hasPrerequisite = true;
      dryRun.extraGas = PERMIT_GAS;
      await assumeAllowance(session, dryRun, { token, payee: spender, amount: value });
      return { deadline, v: 0, r: ZeroHash, s: ZeroHash };
    }
    const permit = { owner, spender, value, nonce, deadline };
    const sign = (): Promise<string> => signer.signTypedData(domain, TYPES, permit);
    const { v, r, s } = Signature.from(await session.remember(TypedDataEncoder.hash(domain, TYPES, permit), sign));
    // Simulate the permit, because some tokens have a domain separator and nonces but a nonstandard `permit` function.
    await erc20.permit.staticCall(owner, spender, value, deadline, v, r, s);
    return { deadline, v, r, s };
  } catch (error) {
    if (lostEndpoint(error) !== undefined) throw error;
    return undefined;
  }
}
