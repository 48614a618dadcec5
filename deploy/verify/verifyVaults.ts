import type { TokenContracts } from "../deploymentFile/deployedContracts";
import { finding, shown, type Finding } from "../finding";
import { allowanceSubject } from "../roles/adminTxs";

/** An account's right to take COS from a vault. It stays valid when the `TREASURER` role changes hands. */
export interface VaultAllowance {
  readonly vault: "EcosystemVault" | "AirdropVault";
  readonly spender: string;
  /** The remaining allowance, in wei of COS. */
  readonly amount: bigint;
  /** True for the airdrop contract's allowance from its own vault, which only the current treasurer can use. */
  readonly isExpected: boolean;
}

/** The number of spenders that one call reads. */
const PAGE_SIZE = 500;

/** Lists the open COS allowances of both vaults. The vaults list their spenders, so this needs no event logs. */
export async function openAllowances(token: TokenContracts): Promise<readonly VaultAllowance[]> {
  const { cos, airdrop, ecosystemVault, airdropVault } = token;
  const open: VaultAllowance[] = [];
  for (const [vault, contract] of [
    ["EcosystemVault", ecosystemVault],
    ["AirdropVault", airdropVault],
  ] as const) {
    for (let start = 0, isFull = true; isFull; start += PAGE_SIZE) {
      const spenders = await contract.spendersOf(cos, start, start + PAGE_SIZE);
      isFull = spenders.length === PAGE_SIZE;
      for (const spender of spenders) {
        const amount = await cos.allowance(contract, spender);
        const isExpected = vault === "AirdropVault" && spender === airdrop.target;
        if (amount > 0n) open.push({ vault, spender, amount, isExpected });
      }
    }
  }
  return open;
}

/**
 * Reports the claims on the vaults' COS that outlast the treasurer who created them: allowances and airdrop rounds. An
 * allowance is a difference unless it is the airdrop contract's, or an imported admin transaction approved it.
 * @param decided The values that the imported admin transactions have set, by subject.
 */
export async function verifyVaults(
  token: TokenContracts | undefined,
  decided: ReadonlyMap<string, string>,
): Promise<readonly Finding[]> {
  if (token === undefined) return [];
  const allowances = (await openAllowances(token)).map(({ vault, spender, amount, isExpected }) => {
    const subject = allowanceSubject(vault, String(token.cos.target), spender);
    // An allowance decreases as it is used, so any amount up to the approved one is as intended.
    const isIntended = isExpected || amount <= BigInt(decided.get(subject) ?? 0);
    return isIntended ? shown(`${vault} open allowance of ${spender}`, `${amount}`) : finding(subject, 0n, amount);
  });
  return [...allowances, ...(await fundedRounds(token))];
}

/** Nobody can cancel a round, so one that still holds COS is listed for review and is never a difference. */
async function fundedRounds({ airdrop }: TokenContracts): Promise<readonly Finding[]> {
  const findings: Finding[] = [];
  for (let round = 0n, count = await airdrop.roundCount(); round < count; round++) {
    const { root, remaining, end } = await airdrop.roundOf(round);
    if (remaining > 0n) findings.push(shown(`airdrop round ${round}`, `${remaining} left until ${end}, root ${root}`));
  }
  return findings;
}
