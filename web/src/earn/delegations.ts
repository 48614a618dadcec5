import { COS_TOKEN } from "../../../protocol/abi/cosToken";
import { DELEGATION } from "../../../protocol/abi/delegation";
import { VALIDATOR_REGISTRY } from "../../../protocol/abi/validatorRegistry";
import type { Contract } from "../chain/chain";
import { BPS } from "./pools";
import { gather, upTo, type Position } from "../chain/position";
import type { Site } from "../chain/site";
import type { Spending } from "../chain/spend";
import { amountText, durationText, momentText, percentText, shortHex } from "../ui/text";

/** Value of a share that was never slashed. */
const WHOLE_INDEX = 10n ** 27n;

interface BondPool {
  readonly closed: boolean;
  readonly index: bigint;
  readonly bond: bigint;
  readonly commissionBps: bigint;
  readonly maxCommissionBps: bigint;
}

export interface Validator extends Omit<BondPool, "index"> {
  readonly address: string;
  /** Only validators with a seat earn. */
  readonly hasSeat: boolean;
  /** Part of its bond that all its slashes have taken. */
  readonly slashedBps: bigint;
}

export interface DelegationOffer {
  readonly validators: readonly Validator[];
  readonly unbondingSeconds: bigint;
  /** Most that all bonds together earn in a year. */
  readonly yearlyBps: bigint;
}

const contractOf = (site: Site): Contract => site.contract("Delegation", DELEGATION, COS_TOKEN);

export async function delegationOffer(site: Site): Promise<DelegationOffer> {
  const registry = site.contract("ValidatorRegistry", VALIDATOR_REGISTRY);
  const [all, seated, unbondingSeconds, yearlyBps] = await Promise.all([
    registry.read<readonly string[]>("operators"),
    registry.read<readonly string[]>("activeOperators"),
    site.constant(contractOf(site), "UNBONDING_SECONDS"),
    site.constant(contractOf(site), "MAX_YEARLY_BPS"),
  ]);
  const validators = await gather([...all], async (address) => {
    const pool = await contractOf(site).read<BondPool & { readonly opened: boolean }>("poolOf", [address]);
    const { opened, closed, index, bond, commissionBps, maxCommissionBps } = pool;
    const [hasSeat, slashedBps] = [seated.includes(address), BPS - (index * BPS) / WHOLE_INDEX];
    return opened ? [{ address, closed, bond, commissionBps, maxCommissionBps, hasSeat, slashedBps }] : [];
  });
  return { validators, unbondingSeconds, yearlyBps };
}

export function delegation(site: Site, validator: string, amount: bigint): Spending {
  return {
    token: site.cos,
    amount,
    label: `Delegate ${amountText(amount, site.cos)}`,
    terms: { to: validator, when: "Bonded until you leave, and have waited. A slashing takes a part." },
    call: contractOf(site).call("delegate", [validator, amount]),
    withPermit: (permit) => contractOf(site).call("delegateWithPermit", [validator, amount, permit]),
  };
}

/** Returns an account's bonds, their rewards, and the bonds that it is taking back. */
export function delegationsOf(
  site: Site,
  offer: DelegationOffer,
  account: string,
  now: bigint,
): Promise<readonly Position[]> {
  const contract = contractOf(site);
  const cos = (amount: bigint): string => amountText(amount, site.cos);
  return gather(offer.validators, async ({ address, hasSeat, commissionBps, slashedBps }) => {
    const [shares, bond, reward, unbondings] = await contract.read<readonly [bigint, bigint, bigint, bigint]>(
      "positionOf",
      [address, account],
    );
    const slashed = slashedBps === 0n ? "" : `This validator was slashed by ${percentText(slashedBps)} in all. `;
    const leaving = await gather(upTo(unbondings), async (id): Promise<readonly Position[]> => {
      const [, amount, until] = await contract.read<readonly [bigint, bigint, bigint]>("unbondingOf", [
        address,
        account,
        id,
      ]);
      if (amount === 0n) return [];
      const action = { label: `Withdraw ${cos(amount)}`, call: contract.call("withdraw", [address, id, account]) };
      const waiting = `It can still be slashed, and is free on ${momentText(until)}.`;
      return [
        {
          key: `unbonding-${address}-${id}`,
          title: `${cos(amount)} leaving ${shortHex(address)}`,
          state: slashed + (now < until ? waiting : "The wait is over."),
          lock: { from: until - offer.unbondingSeconds, until },
          action: now < until ? undefined : action,
        },
      ];
    });
    if (shares === 0n && reward === 0n) return leaving;
    const earning = hasSeat
      ? `It earns, less ${percentText(commissionBps)} commission.`
      : "It earns nothing: the validator has no seat.";
    const label = `Undelegate, and wait ${durationText(offer.unbondingSeconds)}`;
    const bonded: Position = {
      key: `bond-${address}`,
      title: `${shares === 0n ? "Reward" : cos(bond)} with validator ${shortHex(address)}`,
      state: shares === 0n ? "Earned before you left." : slashed + earning,
      action:
        reward === 0n ? undefined : { label: `Claim ${cos(reward)}`, call: contract.call("claim", [address, account]) },
      option: shares === 0n ? undefined : { label, call: contract.call("undelegate", [address, shares]) },
    };
    return [bonded, ...leaving];
  });
}
