import type { Certifiers, IndexedBatch } from "../../../../../protocol/api/indexerApi";
import { useApi } from "../../../chain/queries";
import { Events } from "../Events";
import { List } from "../List";
import { Address, Ago, At, Status, Details, Link, NotKnown, Read, Staleness, type WithId } from "../parts";
import { Section, Title } from "../../../ui/parts";
import { Proof } from "../proof/ProofCard";
import { Signers, Timeline } from "../Timeline";
import { momentText } from "../../../ui/text";
import { t } from "../../../ui/language";

export const BATCH_MEANINGS: Readonly<Record<IndexedBatch["status"], string>> = {
  posted: t("The batch is on layer 1. Anyone can challenge it with a fraud proof until it is final."),
  certified: t("Two thirds of the validators executed and approved the batch. They are slashed if it is invalid."),
  final: t("The batch cannot be reverted, and its withdrawals can be claimed."),
  invalid: t("The indexer executed the batch and got a different state than the batch claims."),
  dropped: t("This batch or an earlier one was proven invalid. None of its transactions took effect."),
};

const worker = () => new Worker(new URL("../proof/batch.worker.ts", import.meta.url), { type: "module" });

export function BatchesPage() {
  return (
    <>
      <Title text={t("Layer 2")} />
      <List<IndexedBatch>
        title={t("Batches")}
        path="/batches?limit=10"
        keyOf={({ hash }) => hash}
        columns={{
          [t("Batch")]: ({ number, hash }) => (
            <Link to="batches" id={hash}>
              {t("Batch {number}", { number })}
            </Link>
          ),
          [t("Status")]: ({ status }) => <Status word={status} />,
          [t("Transactions")]: ({ execution, number }) =>
            execution?.transactions ?? (number === 0 ? 0 : t("not indexed")),
          [t("Posted")]: ({ posted }) => <Ago time={posted.time} />,
          [t("Final")]: ({ finalAt, status }) =>
            status === "dropped" ? t("never") : finalAt && <Ago time={finalAt} />,
        }}
      />
      <Events title={t("Games")} filter="name=SessionOpen&limit=5" />
      <Events title={t("Transactions")} filter="chainId=0" />
    </>
  );
}

export const BatchPage = ({ id }: WithId) => (
  <Read<IndexedBatch> path={`/batches/${id}`} what={t("batch")}>
    {(batch) =>
      [batch.hash, `${batch.number}`].includes(id) ? (
        <Batch key={batch.hash} {...batch} />
      ) : (
        <NotKnown what={t("batch")} />
      )
    }
  </Read>
);

function Progress({ status, posted, certified, finalAt }: IndexedBatch) {
  return (
    <Timeline
      steps={[
        { name: t("Posted"), isDone: true, time: posted.time, text: <At place={posted} /> },
        ...(certified || status === "posted"
          ? [
              {
                name: t("Certified"),
                isDone: certified !== undefined,
                time: certified?.time,
                text: certified && <At place={certified} />,
              },
            ]
          : []),
        ...(status === "dropped"
          ? []
          : [
              {
                name: t("Final"),
                isDone: status === "final",
                time: finalAt,
                text: finalAt && momentText(finalAt),
              },
            ]),
      ]}
    />
  );
}

function Batch(batch: IndexedBatch) {
  const { number, hash, status, certified, execution } = batch;
  return (
    <>
      <Title text={t("Batch {number}", { number })} id={hash} />
      <p class="lead">
        <Status word={status} /> {BATCH_MEANINGS[status]}
      </p>
      <div class="two">
        <div>
          <Progress {...batch} />
          {execution && (
            <Details
              of={{
                [t("Poster")]: <Address id={execution.poster} />,
                [t("Transactions")]: execution.transactions,
                [t("Segments")]: `${execution.segments} (${execution.inBlobs ? "blobs" : "calldata"})`,
                [t("State root")]: <code>{execution.root}</code>,
                [t("Previous batch")]: (
                  <Link to="batches" id={number - 1}>
                    {t("Batch {number}", { number: number - 1 })}
                  </Link>
                ),
              }}
            />
          )}
        </div>
        {execution === undefined && number > 0 && status !== "dropped" && (
          <p>
            {t("The indexer has not executed this batch yet, so its transactions cannot be listed or re-executed.")}
          </p>
        )}
        {execution && status !== "dropped" && (
          <Proof
            label={t("Re-execute this batch")}
            worker={worker}
            subject={{ hash, number, execution }}
            proven={t("Verified: your browser computed the same state as layer 1.")}
          >
            {t(
              "Your browser checks every signature, runs every move with the game’s own code, and compares the resulting state with layer 1.",
            )}
          </Proof>
        )}
      </div>
      <Events title={t("Transactions")} filter={`subject=batch:${hash}`} />
      {certified && <CertifiedBy id={hash} />}
    </>
  );
}

function CertifiedBy({ id }: WithId) {
  const query = useApi<Certifiers>(`/batches/${id}/certifiers`, () => undefined);
  return (
    <Section title={t("Certified by")}>
      <Staleness of={query} />
      {query.value && <Signers {...query.value} />}
    </Section>
  );
}
