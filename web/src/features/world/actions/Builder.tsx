import { useSignal, type Signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { SCENE_LIMITS, type Model } from "../../../../../protocol/files/scene";
import { shorten } from "../../../../../protocol/shorten";
import { requireAccount } from "../../../account/connectedAccount";
import { requireNetwork } from "../../../chain/networkState";
import { t } from "../../../ui/language";
import { Skeleton } from "../../../ui/parts";
import { ActionForm, Failure, useAction } from "../../../chain/useAction";
import { asContentError } from "../models/contentError";
import { useOwnCreations, type ListedCreation } from "../creations/creations";
import type { World } from "../world";
import { lockWith } from "../creations/tokenGate";
import { Draft, fit, tableAt, type Placement } from "./draft";
import { Palette } from "./Palette";

interface BuilderProps {
  readonly world: World;
  readonly onEnd: () => void;
}

/**
 * The selected object, which a tap on the parcel moves. A value of 0 or more is a model's index. Negative values select
 * tables: -1 is the first, -2 the second, and so on.
 */
type Chosen = Signal<number | undefined>;

/** In-world parcel editor. The user chooses objects, taps to position them, and publishes the result. */
export function Builder({ world, onEnd }: BuilderProps) {
  const draft = useSignal<Draft | undefined>(undefined);
  const problem = useSignal<string | undefined>(undefined);
  useEffect(() => {
    const opening = Draft.open(world, requireNetwork().id).then(
      (opened) => {
        draft.value = opened;
      },
      (error: unknown) => {
        problem.value = asContentError(error).message;
      },
    );
    return () => void opening.then(() => draft.value?.close());
  }, []);
  if (problem.value) {
    const startEmpty = async (): Promise<void> => {
      draft.value = await Draft.open(world, requireNetwork().id, true);
      problem.value = undefined;
    };
    return (
      <section class="panel" aria-label={t("Build")}>
        <Failure problem={problem.value} />
        <button onClick={onEnd}>{t("Later")}</button>
        <button onClick={() => void startEmpty()}>{t("Start with an empty parcel")}</button>
      </section>
    );
  }
  return draft.value ? <Tools world={world} draft={draft.value} onEnd={onEnd} /> : <Skeleton />;
}

function Tools({ world, draft, onEnd }: BuilderProps & { readonly draft: Draft }) {
  const chosen = useSignal<number | undefined>(undefined);
  const { run, problem } = useAction();
  const creations = useOwnCreations();
  const name = useSignal(draft.scene.value.name);
  useEffect(() => {
    const onTap = (x: number, z: number): void => run(() => move(world, draft, chosen.value, x, z));
    world.town.value?.setEditTarget({ cell: draft.cell, onTap });
    return () => world.town.value?.setEditTarget(undefined);
  }, []);
  const onModel = (read: () => Promise<Uint8Array>, creation?: Model): void =>
    run(async () => {
      await draft.place(await read(), creation);
      chosen.value = draft.scene.value.models.length - 1;
    });
  const onTable = (game: number): void =>
    run(async () => {
      const { tables } = draft.scene.value;
      await draft.change({
        tables: [...tables, { game, at: tableAt(4 * (tables.length % 4) - 6, tables.length < 4 ? 6 : -6) }],
      });
      chosen.value = -tables.length - 1;
    });
  const publish = async (): Promise<string> => {
    await draft.change({ name: name.value.trim() });
    await draft.publish(await requireAccount());
    onEnd();
    return t("Published for everyone to see");
  };
  return (
    <section class="panel builder" aria-label={t("Build")}>
      <Palette
        world={world}
        onModel={onModel}
        onTable={onTable}
        creations={creations.filter(({ isHeld, creation }) => isHeld || !creation.model?.lock)}
      />
      <SelectedObject
        world={world}
        draft={draft}
        chosen={chosen}
        run={run}
        tickets={creations.filter(({ creation }) => creation.kind === "ticket")}
      />
      <Failure problem={problem} />
      <div>
        <input
          aria-label={t("Place name")}
          placeholder={t("Place name")}
          value={name.value}
          onInput={({ currentTarget }) => {
            name.value = shorten(currentTarget.value, SCENE_LIMITS.name);
            currentTarget.value = name.value;
          }}
        />
        <button onClick={onEnd}>{t("Later")}</button>
        <button onClick={() => void draft.discard().then(onEnd)}>{t("Discard")}</button>
      </div>
      <ActionForm look="primary" label={t("Publish")} action={publish} />
    </section>
  );
}

async function move({ land }: World, draft: Draft, chosen: number | undefined, x: number, z: number): Promise<void> {
  const { models, tables } = draft.scene.value;
  const model = models[chosen ?? -1];
  const table = tables[-1 - (chosen ?? 0)];
  if (model) await draft.change({ models: models.with(chosen as number, fit(model, await land.load(model), x, z)) });
  if (table) await draft.change({ tables: tables.with(-1 - (chosen as number), { ...table, at: tableAt(x, z) }) });
}

interface SelectedObjectProps extends Pick<BuilderProps, "world"> {
  readonly draft: Draft;
  readonly chosen: Chosen;
  readonly tickets: readonly ListedCreation[];
  readonly run: (action: () => Promise<void>) => void;
}

/** Dropdown for selecting a placed object, with buttons to rotate, resize, lock or remove it. */
function SelectedObject({ world, draft, chosen, tickets, run }: SelectedObjectProps) {
  const { models, tables } = draft.scene.value;
  const at = chosen.value;
  if (models.length + tables.length === 0) return <p>{t("Choose an object, then tap the parcel to move it.")}</p>;
  const model = models[at ?? -1];
  const edit =
    (change: (model: Placement, bytes: Uint8Array | undefined) => Placement | Promise<Placement>) => (): void =>
      run(async () => {
        const bytes = await world.land.load(model as Placement);
        await draft.change({ models: models.with(at as number, fit(await change(model as Placement, bytes), bytes)) });
      });
  const scaled = (factor: number) =>
    edit((each) => ({ ...each, scale: Number(((each.scale ?? 1) * factor).toPrecision(3)) }));
  const lock = ({ id }: ListedCreation) =>
    edit(async (each, plain = new Uint8Array()) => {
      const locked = await lockWith(id, plain);
      return { ...each, ...draft.add({ stored: locked.bytes, plain }), lock: locked.lock };
    });
  const remove = async (): Promise<void> => {
    await draft.change({
      models: models.filter((_, each) => each !== at),
      tables: tables.filter((_, each) => -1 - each !== at),
    });
    chosen.value = undefined;
  };
  return (
    <div>
      <select
        aria-label={t("Selected object")}
        value={at ?? ""}
        onChange={({ currentTarget }) => {
          chosen.value = Number(currentTarget.value);
        }}
      >
        <option value="" disabled>
          {t("Selected object")}
        </option>
        {models.map((each, number) => (
          <option
            key={number}
            value={number}
          >{`${t("Object {number}", { number: number + 1 })}${each.lock ? " 🔒" : ""}`}</option>
        ))}
        {tables.map(({ game }, number) => (
          <option key={-1 - number} value={-1 - number}>
            {world.gameName(game)}
          </option>
        ))}
      </select>
      {model && <button onClick={edit((each) => ({ ...each, turn: (each.turn + 45) % 360 }))}>{t("Rotate")}</button>}
      {at !== undefined && <button onClick={() => run(remove)}>{t("Remove")}</button>}
      {model && <button onClick={scaled(0.8)}>{t("Smaller")}</button>}
      {model && <button onClick={scaled(1.25)}>{t("Larger")}</button>}
      {model &&
        !model.lock &&
        tickets.map((ticket) => (
          <button key={ticket.id} onClick={lock(ticket)}>
            {t("Lock with {name}", { name: ticket.creation.name })}
          </button>
        ))}
    </div>
  );
}
