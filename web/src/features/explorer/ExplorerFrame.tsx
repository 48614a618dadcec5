import "./explorer.css";
import type { ComponentChildren, ComponentType } from "preact";
import type { IndexedChain, Supply } from "../../../../protocol/api/indexerApi";
import { useLocation } from "preact-iso/router";
import { network } from "../../chain/networkState";
import { NoSuchPage } from "../../ui/NoSuchPage";
import { useApi } from "../../chain/queries";
import { Tabs } from "../../ui/parts";
import { Search } from "./Search";
import { Known, useKnown } from "./known";
import { Ago, Staleness, type WithId } from "./parts";
import { durationText } from "../../ui/text";
import { rich, t } from "../../ui/language";
import { appLinks } from "../../chain/deployedApps";

/** Age of the last indexed block at which the explorer warns that its data is out of date. */
const OLD_SECONDS = 120;

const tabs = () => ({
  "/explorer": t("Messages"),
  "/explorer/batches": t("Layer 2"),
  "/explorer/tokens": t("Tokens"),
  ...appLinks("explorer"),
  "/explorer/validators": t("Validators"),
  "/explorer/roles": t("Roles"),
  "/explorer/operations": t("Operations"),
  "/explorer/api": "API",
});

/**
 * Wraps a page in the explorer's layout. The layout provides the search field, the tabs, and the chain and token data
 * that pages use to display names.
 */
export const inExplorer =
  (Page: ComponentType<WithId>) =>
  ({ id }: WithId) => {
    if (!/^\w*$/.test(id)) return <NoSuchPage />;
    if (network.value?.state !== "ready") return <p class="muted">{t("Waiting for the network…")}</p>;
    return (
      <Explorer key={network.value.id}>
        <Page id={id.toLowerCase()} />
      </Explorer>
    );
  };

function Explorer({ children }: { readonly children: ComponentChildren }) {
  const { url } = useLocation();
  const chains = useApi<IndexedChain[]>("/chains");
  const tokens = useApi<Supply[]>("/tokens");
  return (
    <div class="explorer">
      <Search />
      <Tabs label={t("Explorer")} of={tabs()} />
      <Staleness of={chains.failure === undefined ? tokens : chains} />
      {chains.value && tokens.value && (
        <Known.Provider value={{ chains: chains.value, tokens: tokens.value }}>
          <Freshness />
          <div class="page" key={url}>
            {children}
          </div>
        </Known.Provider>
      )}
    </div>
  );
}

/** Shows the last indexed block of each chain, or a warning if the indexer is behind. */
function Freshness() {
  const { chains, now, nameOf } = useKnown();
  return (
    <p class="freshness">
      {chains.map(({ chainId, read }) =>
        read && now - read.time < OLD_SECONDS ? (
          <span class="muted">
            {rich("{chain}: block {block}, {ago}", {
              chain: nameOf(chainId),
              block: read.block,
              ago: <Ago time={read.time} />,
            })}
          </span>
        ) : (
          <span class="problem">
            {nameOf(chainId)}:{" "}
            {read ? t("data is {time} old", { time: durationText(now - read.time) }) : t("not indexed yet")}
          </span>
        ),
      )}
    </p>
  );
}
