import { join } from "node:path";
import { ChainAccess } from "../../relayer/app/chainAccess";
import { balanceCheck, type BalanceDeps } from "../../relayer/app/checks/balanceCheck";
import { dataDirectories, diskChecks } from "../../relayer/app/checks/diskChecks";
import { failoverChecks } from "../../relayer/app/checks/failoverCheck";
import { rollupCheck, sequencerCheck } from "../../relayer/app/checks/rollupChecks";
import { quorumCheck, signerSetCheck } from "../../relayer/app/checks/signerSetChecks";
import { runCheck, type StateCheck } from "../../relayer/app/checks/stateCheck";
import type { Finding } from "../../relayer/app/doctor/finding";
import { Store } from "../../relayer/store/store";
import { addressOf, type KeySource } from "../../runtime/config/keystore";
import { fullReserve } from "../../runtime/files/diskReserve";
import type { StoreLocation } from "../../runtime/sql/sqlEngine";
import { systemClock as clock } from "../../runtime/systemClock";
import type { SiteConfig } from "./siteConfig";
import { servicesOf } from "./siteServices";

/**
 * Returns the checks that concern a site as a whole, which its supervisor runs. The sequencer, the sponsor and the
 * keeper check their own accounts.
 */
export function supervisorChecks(site: SiteConfig): readonly StateCheck[] {
  const { chains, directory, sequencer, sponsor } = site;
  const [home] = chains;
  // Each service has a folder of its own name, and any of them can be mounted from another disk.
  const folders = ["", "proxy", ...servicesOf(site).map(({ name }) => name)];
  // The alert fires when the services start to refuse work.
  const minFreeBytes = fullReserve(site.indexer);
  return [
    quorumCheck(sponsor.relayer, new ChainAccess(home), home.registry as string, []),
    ...diskChecks([
      ...folders.map((name) => ({ name: name || "site", path: join(directory, name), minFreeBytes })),
      ...dataDirectories(sponsor.relayer),
      ...(sequencer === undefined ? [] : dataDirectories(sequencer)),
    ]),
  ];
}

/** Runs the checks of the supervisor and of all services once, for `site status`. */
export function checkFindings(site: SiteConfig, signal: AbortSignal): Promise<readonly Finding[]> {
  const { chains, rollup, sequencer, sponsor, keeper } = site;
  const access = new ChainAccess(chains[0]);
  const ofKey = (service: string, name: string, key: KeySource | undefined, make: (account: string) => StateCheck) => ({
    name,
    subject: service,
    labels: { chain: `${chains[0].chainId}` },
    read: async (own: AbortSignal) => make(await addressOf(key as KeySource)).read(own),
  });
  const balanceOf = (service: string, key: KeySource | undefined, store: StoreLocation): StateCheck =>
    ofKey(service, "balance", key, (account) =>
      balanceCheck(access, account, { balances: readOnly(store), clock }, service === "sequencer"),
    );
  const checks = [
    signerSetCheck(access, [], clock),
    rollupCheck(access, rollup.address),
    ...(sequencer === undefined
      ? []
      : [
          ofKey("sequencer", "bond", sequencer.sender, (account) => sequencerCheck(access, rollup.address, account)),
          balanceOf("sequencer", sequencer.sender, sequencer.store),
          ...failoverChecks(sequencer),
        ]),
    balanceOf("sponsor", sponsor.relayer.sender, sponsor.relayer.store),
    ...(keeper === undefined ? [] : [balanceOf("keeper", keeper.sender, { sqlite: keeper.sqlite })]),
    ...supervisorChecks(site),
  ];
  return Promise.all(
    checks.map(async (check) => {
      const { summary, figures, problems } = await runCheck(check, signal);
      const ok = problems.length === 0;
      const finding = { subject: check.subject, check: check.name, ok, detail: summary, ...figures };
      return finding.ok ? finding : { ...finding, remedy: problems.map(({ message }) => message).join(" ") };
    }),
  );
}

/** Reads the balances that a service has recorded, while that service keeps running. */
const readOnly = (location: StoreLocation): BalanceDeps["balances"] => ({
  async since(account, from) {
    const store = await Store.openReadOnly(location);
    return store.balances.since(account, from).finally(() => store.close());
  },
  add: () => Promise.reject(new Error("internal error: `site status` must not write to a service's store")),
});
