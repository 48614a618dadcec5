import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { itemOf, readAssetId } from "../../../../protocol/game/assetId";
import type {
  IndexedBalance,
  IndexedBatch,
  IndexedEvent,
  IndexedLeaf,
  IndexedPosition,
  Match,
  Page,
} from "../../../../protocol/api/indexApi";
import { momentOf } from "../../shell/Halts";
import { BATCH_MEANINGS } from "./BatchPages";
import { Events, Values } from "../Events";
import { COS, amountOf, wordsOf } from "../format";
import { useKnown } from "../known";
import { List } from "../List";
import { Messages } from "./MessagesPage";
import { Address, Ago, At, Badge, Details, Link, NotKnown, Read, Title, type WithId } from "../parts";
import { Equation } from "./TokensPage";

export function SearchPage() {
  const text = useLocation().query.q ?? "";
  return (
    <Read<Match[]> path={`/search?q=${encodeURIComponent(text)}`} what="thing">
      {(matches) => <Matches matches={matches} text={text} />}
    </Read>
  );
}

function Matches({ matches, text }: { readonly matches: readonly Match[]; readonly text: string }) {
  const { route } = useLocation();
  const [only, ...others] = new Set(matches.map(({ kind, id }) => `/explorer/${kind}/${id}`));
  useEffect(() => void (only !== undefined && others.length === 0 && route(only, true)), [only]);
  if (only === undefined) return <NotKnown what="thing" />;
  return (
    <>
      <Title text="This may mean" id={text} />
      <ul class="matches">
        {matches.map(({ kind, id, label }) => (
          <li>
            <Link to={kind} id={id}>
              {label}
            </Link>
          </li>
        ))}
      </ul>
    </>
  );
}

export function AddressPage({ id }: WithId) {
  const { chains, tokens, nameOf, tokenOf } = useKnown();
  if (!/^0x[0-9a-f]{40}$/.test(id)) return <NotKnown what="address" />;
  const names = chains.flatMap(({ name, contracts }) =>
    Object.keys(contracts)
      .filter((contract) => contracts[contract] === id)
      .map((contract) => `${contract} on ${name}`),
  );
  const token = tokens.find(({ contracts }) => contracts.some(({ address }) => address === id));
  return (
    <>
      <Title text={names.join(", ") || (token ? `Token ${token.symbol}` : "Address")} id={id} />
      {token && <Equation {...token} />}
      <List<IndexedBalance>
        title="Tokens"
        path={`/addresses/${id}/balances`}
        isOptional
        columns={{
          Balance: ({ chainId, token, amount }) => amountOf(amount, tokenOf(chainId, token)),
          Chain: ({ chainId }) => nameOf(chainId),
          Token: ({ token }) => <Address id={token} />,
        }}
      />
      <List<IndexedLeaf>
        title="On layer 2"
        path={`/addresses/${id}/leaves`}
        isOptional
        columns={{
          What: ({ index, kind }) => (
            <Link to="leaves" id={index}>
              {wordsOf(kind)} {index}
            </Link>
          ),
          Details: ({ fields }) => <Values of={fields} chainId={0} />,
          State: ({ claimed, batch }) =>
            claimed ? (
              <Badge word="paid" />
            ) : (
              <>
                since{" "}
                <Link to="batches" id={batch}>
                  batch {batch}
                </Link>
              </>
            ),
        }}
      />
      <Positions id={id} />
      <Messages filter={`?address=${id}`} isOptional />
      <Events title="History" filter={`address=${id}`} />
    </>
  );
}

function InBatch({ number }: { readonly number: number }) {
  return (
    <Read<IndexedBatch> path={`/batches/${number}`}>
      {({ status, finalAt }) => (
        <p>
          <Link to="batches" id={number}>
            Batch {number}
          </Link>{" "}
          is <Badge word={status} /> {BATCH_MEANINGS[status]}{" "}
          {status !== "final" && finalAt && (
            <>
              Final <Ago time={finalAt} />.
            </>
          )}
        </p>
      )}
    </Read>
  );
}

export function TransactionPage({ id }: WithId) {
  const { nameOf } = useKnown();
  return (
    <Read<Page<IndexedEvent>> path={`/events?transaction=${id}&limit=1`} what="transaction">
      {({ rows: [event] }) =>
        event === undefined ? (
          <>
            <NotKnown what="transaction" />
            <p>A transaction that failed, or that concerns none of this network’s contracts, is not shown here.</p>
          </>
        ) : (
          <>
            <Title text={`Transaction on ${nameOf(event.chainId)}`} id={id} />
            {event.chainId === 0 ? (
              <InBatch number={event.block} />
            ) : (
              <p>
                <Badge word="final" /> in block {event.block}, {momentOf(event.time)}
              </p>
            )}
            <Events title="What it did" filter={`transaction=${id}`} isWhole />
          </>
        )
      }
    </Read>
  );
}

export function LeafPage({ id }: WithId) {
  return (
    <Read<IndexedLeaf> path={`/leaves/${id}`} what="account, item or exit">
      {({ kind, index, owner, fields, batch, claimed }) => (
        <>
          <Title text={`${wordsOf(kind)} ${index} on layer 2`} />
          <InBatch number={batch} />
          <Details
            of={{
              Owner: owner && <Address id={owner} />,
              Content: <Values of={fields} chainId={0} isWhole />,
              "Claimed on layer 1": claimed ? (
                <At place={claimed} />
              ) : (
                kind.endsWith("Exit") &&
                `not yet: anybody can claim it once its batch is final${kind === "Exit" ? ". Its receiver may have been paid in advance" : ""}`
              ),
            }}
          />
          <Events title="History" filter={`subject=leaf:${index}`} />
        </>
      )}
    </Read>
  );
}

export function ItemPage({ id }: WithId) {
  const asset = /^\d{1,78}$/.test(id) ? readAssetId(BigInt(id)) : undefined;
  if (asset === undefined) return <NotKnown what="item" />;
  const { gameId, kind, number, serial, unique, bound } = asset;
  const item = itemOf(BigInt(id));
  return (
    <Read<Page<IndexedEvent>> path={`/events?subject=item:${item}&name=ItemDefined`}>
      {({ rows: [defined] }) =>
        defined === undefined ? (
          <NotKnown what="item" />
        ) : (
          <>
            <Title text={`Item ${number} of game ${gameId}`} id={id} />
            <Details
              of={{
                Kind: `${kind}, ${unique ? "each piece unique" : "all pieces alike"}, ${bound ? "bound to its holder" : "transferable"}`,
                Piece: serial > 0n && (
                  <>
                    {`${serial}`} of{" "}
                    <Link to="items" id={item}>
                      this item
                    </Link>
                  </>
                ),
                Defined: <At place={defined} />,
                Description: <bdi>{String(defined.args.uri)}</bdi>,
              }}
            />
            <Events title="History" filter={`subject=item:${id}`} />
          </>
        )
      }
    </Read>
  );
}

export const TablePage = ({ id }: WithId) => (
  <>
    <Title text={`Table ${id}`} />
    <Events title="Games at this table" filter={`subject=table:${id}`} />
  </>
);

function Positions({ id }: WithId) {
  return (
    <List<IndexedPosition>
      title="Positions"
      path={`/addresses/${id}/positions`}
      isOptional
      columns={{
        Position: ({ contract, id, isCore, amount = "0" }) =>
          ({
            NodeStaking: `${isCore ? "Core" : "Cellular"} node ${id}`,
            COSStaking: `Pledge ${id} of ${amountOf(amount, COS)}`,
            Delegation: (
              <>
                Delegation to <Address id={id} />
              </>
            ),
          })[contract],
        State: ({ isClosed }) => <Badge word={isClosed ? "closed" : "open"} />,
        "Term ends": ({ end }) => (end ? momentOf(end) : "no term"),
      }}
    />
  );
}
