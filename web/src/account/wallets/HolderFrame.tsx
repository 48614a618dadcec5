import type { ComponentType } from "preact";
import { useEffect } from "preact/hooks";
import { HolderError } from "../../chain/holderError";
import { askFaucet, passDays } from "../../chain/localNetwork";
import type { Site } from "../../chain/site";
import { dayText } from "../../ui/text";
import type { Holder } from "../../chain/transact";
import { readyNetwork, refreshNetwork } from "../../shell/networkState";
import { chainSeconds } from "../../shell/server";
import { connection, currentHolder, disconnect, isRestoring } from "./connection";
import { currentSite } from "../../chain/currentSite";
import { Unfinished } from "./Unfinished";
import { ActionForm, lastDone } from "../../ui/useAction";
import { WalletPicker } from "./WalletPicker";
import { Starting } from "../../shell/Starting";

const DONE_MS = 8_000;

export interface HolderProps {
  readonly site: Site;
  /** Undefined without a wallet. */
  readonly holder: Holder | undefined;
}

/** Throws a sentence for a visitor who has no wallet connected. */
export function connected(holder: Holder | undefined): Holder {
  if (holder === undefined) throw new HolderError("NO_WALLET", "Connect a wallet first, at the top of this page.");
  return holder;
}

interface FrameProps {
  readonly title: string;
  readonly lead: string;
  readonly Content: ComponentType<HolderProps>;
}

/** The frame of a holder's page: the wallet, unfinished transactions, and content that starts anew for each account. */
export function HolderFrame({ title, lead, Content }: FrameProps) {
  const [site, holder, done] = [currentSite.value, currentHolder.value, lastDone.value];
  useEffect(() => void (document.title = `${title} · COS GameNet`), []);
  useEffect(() => {
    const timer = setTimeout(() => (lastDone.value = ""), DONE_MS);
    return () => clearTimeout(timer);
  }, [done]);
  return (
    <>
      <h1>{title}</h1>
      <p class="lead">{lead}</p>
      <Starting />
      {site === undefined && readyNetwork() !== undefined && <p>This site is for playing only.</p>}
      {site !== undefined && !isRestoring.value && (
        <div key={`${site.network.id} ${holder?.site.network.id} ${holder?.address}`}>
          <section class="panel" aria-label="Your wallet">
            {holder === undefined ? <WalletPicker site={site} /> : <Account holder={holder} />}
          </section>
          {holder && <Unfinished holder={holder} />}
          <Content site={site} holder={holder} />
        </div>
      )}
      <div role="status">
        {done && (
          <p key={done} class="toast">
            Done: {done}
          </p>
        )}
      </div>
    </>
  );
}

function Account({ holder: { site, address } }: { readonly holder: Holder }) {
  const { choice, chainId } = connection.value ?? {};
  const network = readyNetwork();
  const pass = (days: number) => async (): Promise<string> => {
    await passDays(site, days);
    await refreshNetwork();
    return `${days} days have passed`;
  };
  return (
    <>
      <div class="row">
        <strong>{choice?.name}</strong>
        <code data-account>{address}</code>
        <button class="plain" onClick={disconnect}>
          Disconnect
        </button>
      </div>
      {site.chains.every((chain) => chain.chainId !== chainId) && (
        <p class="note">Your wallet is on another chain. It will ask you to switch when you sign.</p>
      )}
      {site.isLocal && network?.testCoins && (
        <>
          <div class="row small-buttons">
            <ActionForm
              label="Get test coins"
              action={() => askFaucet(site, address).then(() => "Test coins are here")}
            />
            <ActionForm label="Let 15 days pass" action={pass(15)} />
            <ActionForm label="Let two years pass" action={pass(730)} />
          </div>
          <p class="muted">
            On this machine’s chains it is {dayText(BigInt(chainSeconds(network)))}. Time passes for everybody, and ends
            running games.
          </p>
        </>
      )}
    </>
  );
}
