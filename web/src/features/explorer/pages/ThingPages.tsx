import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { type NamedEvent, nameFilter } from "../../../../../protocol/api/indexedEvents";
import { itemOf, readAssetId } from "../../../../../protocol/game/assetId";
import type {
  IndexedBalance,
  IndexedBatch,
  IndexedEvent,
  IndexedLeaf,
  IndexedPosition,
  Match,
  Page,
  Supply,
  Validators,
} from "../../../../../protocol/api/indexerApi";
import { ask } from "../../../../../sdk/site/server";
import { BATCH_MEANINGS } from "./BatchPages";
import { Events, Values } from "../Events";
import { COS, chainName, humanize, nativeTokenOn, roundedAmountOf } from "../format";
import { useKnown } from "../known";
import { List } from "../List";
import { NotPosted } from "../NotPosted";
import { Matches, pagesOf, searchPath } from "../Search";
import { readyNetwork, server } from "../../../chain/networkState";
import { SOON_MS, MINUTE_MS, useCachedQuery } from "../../../chain/queries";
import { askLayer1 } from "../../../../../sdk/site/layer1";
import { useGames } from "../../../chain/games";
import { Messages } from "./MessagesPage";
import { Address, Ago, At, Status, Details, Link, NotKnown, Read, type WithId } from "../parts";
import { Title } from "../../../ui/parts";
import { Equation } from "./TokensPage";
import { momentText } from "../../../ui/text";
import { rich, t } from "../../../ui/language";
import { knownName } from "../../../account/knownNames";
import { explorerExtensions } from "../sentence";
import { Lazy } from "../../../ui/Lazy";

export function SearchPage() {
  const text = useLocation().query.q ?? "";
  return (
    <Read<Match[]> path={searchPath(text)} what={t("result")}>
      {(matches) => <Results matches={matches} text={text} />}
    </Read>
  );
}

function Results({ matches, text }: { readonly matches: readonly Match[]; readonly text: string }) {
  const { route } = useLocation();
  const games = useGames();
  const pages = pagesOf(text, matches, games.value);
  const [only, ...others] = new Set(pages.map(({ href }) => href));
  useEffect(() => void (only !== undefined && others.length === 0 && route(only, true)), [only]);
  if (only === undefined) return (games.value ?? games.failure) && <NotKnown what={t("result")} />;
  return (
    <>
      <Title text={t("Search results")} id={text} />
      <Matches pages={pages} />
    </>
  );
}

/** Returns the title for an account that is neither a token nor one of the network's contracts. */
function accountTitle(id: string, validators: Validators["validators"] = []): string {
  const name = knownName(id);
  if (validators.some(({ operator }) => operator === id)) {
    return name === undefined ? t("Validator") : t("Validator {name}", { name });
  }
  if (validators.some(({ signer }) => signer === id)) return t("A validator’s signing key");
  return name ?? t("Address");
}

export function AddressPage({ id }: WithId) {
  const { chains, tokens, nameOf, tokenOf } = useKnown();
  const validators = useCachedQuery("validator list", () => ask<Validators>(server, "/api/validators")).value
    ?.validators;
  if (!/^0x[0-9a-f]{40}$/.test(id)) return <NotKnown what={t("address")} />;
  const names = chains.flatMap(({ chainId, contracts }) =>
    Object.keys(contracts)
      .filter((contract) => contracts[contract] === id)
      .map((contract) => t("{contract} on {chain}", { contract, chain: nameOf(chainId) })),
  );
  const token = tokens.find(({ contracts }) => contracts.some(({ address }) => address === id));
  return (
    <>
      <Title
        text={
          names.join(", ") || (token ? t("Token {symbol}", { symbol: token.symbol }) : accountTitle(id, validators))
        }
        id={id}
      />
      <NativeBalances id={id} />
      {token && <Equation {...token} />}
      {token && <TokenSections token={token} />}
      <List<IndexedBalance>
        title={t("Tokens")}
        path={`/addresses/${id}/balances`}
        isOptional
        columns={{
          [t("Balance")]: ({ chainId, token, amount }) => roundedAmountOf(amount, tokenOf(chainId, token)),
          [t("Chain")]: ({ chainId }) => nameOf(chainId),
          [t("Token")]: ({ token }) => <Address id={token} />,
        }}
      />
      <AddressLinks id={id} />
      <Events title={t("History")} filter={`address=${id}`} />
      <List<IndexedLeaf>
        title={t("On layer 2")}
        path={`/addresses/${id}/leaves`}
        isOptional
        columns={{
          [t("Type")]: ({ index, kind }) => (
            <Link to="leaves" id={index}>
              {humanize(kind)} {index}
            </Link>
          ),
          [t("Details")]: ({ fields }) => <Values of={fields} chainId={0} />,
          [t("State")]: ({ claimed, batch }) =>
            claimed ? (
              <Status word="paid" />
            ) : (
              rich("since {link}", {
                link: (
                  <Link to="batches" id={batch}>
                    {t("batch {batch}", { batch })}
                  </Link>
                ),
              })
            ),
        }}
      />
      <Positions id={id} />
      <Messages filter={`?address=${id}`} isOptional />
    </>
  );
}

function TokenSections({ token }: { readonly token: Supply }) {
  const sections = explorerExtensions().flatMap(({ tokenSection }) => tokenSection ?? []);
  return sections.map((load) => <Lazy key={load} isQuiet load={load} props={{ token }} />);
}

function AddressLinks({ id }: WithId) {
  const links = explorerExtensions().flatMap(({ addressLinks }) => Object.entries(addressLinks?.(id) ?? {}));
  return links.map(([href, label]) => (
    <p key={href}>
      <a href={href}>{label}</a>
    </p>
  ));
}

function NativeBalances({ id }: WithId) {
  const read = () => askLayer1(server, "eth_getBalance", [id, "latest"]);
  const { value, failure } = useCachedQuery(`balance ${id}`, read, { topics: [id] });
  if (value === undefined) return failure === undefined && <p class="muted loading">{t("Loading…")}</p>;
  const amount = roundedAmountOf(`${BigInt(value)}`, nativeTokenOn());
  const chain = chainName(readyNetwork()?.chainId ?? 0);
  return <p class="lead">{t("Balance: {amount} on {chain}", { amount, chain })}</p>;
}

function InBatch({ number }: { readonly number: number }) {
  return (
    <Read<IndexedBatch> path={`/batches/${number}`}>
      {({ status, finalAt }) => (
        <p>
          {rich("{link}: {status} {meaning}", {
            link: (
              <Link to="batches" id={number}>
                {t("Batch {number}", { number })}
              </Link>
            ),
            status: <Status word={status} />,
            meaning: BATCH_MEANINGS[status],
          })}{" "}
          {status !== "final" && finalAt && <>{rich("Final {ago}.", { ago: <Ago time={finalAt} /> })}</>}
        </p>
      )}
    </Read>
  );
}

export function TransactionPage({ id }: WithId) {
  const { nameOf } = useKnown();
  return (
    <Read<Page<IndexedEvent>> path={`/events?transaction=${id}&limit=1`} what={t("transaction")}>
      {({ rows: [event] }) =>
        event === undefined ? (
          <>
            <NotPosted what={t("transaction")} path={`/rollup/transactions/${id}`} />
            <p>
              {t("Failed transactions, and those that involve none of this network’s contracts, are not shown here.")}
            </p>
          </>
        ) : (
          <>
            <Title text={t("Transaction on {chain}", { chain: nameOf(event.chainId) })} id={id} />
            {event.chainId === 0 ? (
              <InBatch number={event.block} />
            ) : (
              <p>
                {rich("{status} in block {block}, {time}", {
                  status: <Status word="final" />,
                  block: event.block,
                  time: momentText(event.time),
                })}
              </p>
            )}
            {event.chainId !== 0 && <Messages filter={`?transaction=${id}`} isOptional />}
            <Events title={t("Events")} filter={`transaction=${id}`} isWhole />
          </>
        )
      }
    </Read>
  );
}

export function LeafPage({ id }: WithId) {
  return (
    <Read<IndexedLeaf>
      path={`/leaves/${id}`}
      what={t("account, item or withdrawal")}
      everyMs={(leaf) => (leaf ? MINUTE_MS : 3 * SOON_MS)}
      otherwise={<NotPosted what={t("account, item or withdrawal")} path={`/rollup/leaves/${id}`} />}
    >
      {({ kind, index, owner, fields, batch, claimed }) => (
        <>
          <Title text={t("{kind} {index} on layer 2", { kind: humanize(kind), index })} />
          <InBatch number={batch} />
          <Details
            of={{
              [t("Owner")]: owner && <Address id={owner} />,
              [t("Content")]: <Values of={fields} chainId={0} isWhole />,
              [t("Claimed on layer 1")]: claimed ? (
                <At place={claimed} />
              ) : (
                kind.endsWith("Exit") &&
                t(
                  "Not yet. Anyone can claim it once its batch is final. The recipient may already have been paid by a fast withdrawal.",
                )
              ),
            }}
          />
          <Events title={t("History")} filter={`subject=leaf:${index}`} />
        </>
      )}
    </Read>
  );
}

export function ItemPage({ id }: WithId) {
  const asset = /^\d{1,78}$/.test(id) ? readAssetId(BigInt(id)) : undefined;
  if (asset === undefined) return <NotKnown what={t("item")} />;
  const { gameId, kind, number, serial, unique, bound } = asset;
  const item = itemOf(BigInt(id));
  return (
    <Read<Page<NamedEvent<"ItemDefined">>> path={`/events?subject=item:${item}&${nameFilter("ItemDefined")}`}>
      {({ rows: [defined] }) =>
        defined === undefined ? (
          <NotKnown what={t("item")} />
        ) : (
          <>
            <Title text={t("Item {number} of game {gameId}", { number, gameId })} id={id} />
            <Details
              of={{
                [t("Kind")]: [
                  kind,
                  unique ? t("non-fungible") : t("fungible"),
                  bound ? t("non-transferable") : t("transferable"),
                ].join(", "),
                [t("Serial number")]:
                  serial > 0n &&
                  rich("{value} of {link}", {
                    value: `${serial}`,
                    link: (
                      <Link to="items" id={item}>
                        {t("this item")}
                      </Link>
                    ),
                  }),
                [t("Created")]: <At place={defined} />,
                [t("Description")]: <bdi>{String(defined.args.uri)}</bdi>,
              }}
            />
            <Events title={t("History")} filter={`subject=item:${id}`} />
          </>
        )
      }
    </Read>
  );
}

export const TablePage = ({ id }: WithId) => (
  <>
    <Title text={t("Table {id}", { id })} />
    <Events title={t("Games at this table")} filter={`subject=table:${id}`} />
  </>
);

function Positions({ id }: WithId) {
  return (
    <List<IndexedPosition>
      title={t("Positions")}
      path={`/addresses/${id}/positions`}
      isOptional
      columns={{
        [t("Position")]: ({ contract, id, isCore, amount = "0" }) =>
          ({
            NodeStaking: isCore ? t("Core node {id}", { id }) : t("Cellular node {id}", { id }),
            COSStaking: t("Stake {id}: {amount}", { id, amount: roundedAmountOf(amount, COS) }),
            Delegation: <>{rich("Delegation to {address}", { address: <Address id={id} /> })}</>,
          })[contract],
        [t("State")]: ({ isClosed }) => <Status word={isClosed ? "closed" : "open"} />,
        [t("Lock ends")]: ({ end }) => (end ? momentText(end) : t("flexible")),
      }}
    />
  );
}
