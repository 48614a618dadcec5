import { useSignal } from "@preact/signals";
import { AmountField, SelectField, Terms, TextField } from "../ui/fields";
import { Icon } from "../ui/Icon";
import { ICONS } from "../ui/icons";
import { Identity } from "../ui/Identity";
import { Age, Badge, Empty, Row, Section, Skeleton, Table, Tabs, Title } from "../ui/parts";
import { QrCode } from "../ui/QrCode";
import { review } from "../ui/ReviewSheet";
import { ActionForm, Failure } from "../chain/useAction";

const ADDRESS = `0x${"c05".repeat(13)}0`;
const UNIT = { symbol: "COS", decimals: 18 };

/** A component gallery for developers. It shows each UI component once with sample data, and sends no payments. */
export function ComponentsPage() {
  const amount = useSignal("");
  const receiver = useSignal("");
  const token = useSignal("COS");
  const rows = ["final", "late", "halted"];
  const action = () =>
    review({ title: "ReviewSheet", pays: { ...UNIT, amount: 125n * 10n ** 17n }, to: ADDRESS }).then(() => "Toast");
  return (
    <div lang="en">
      <Title text="Components" back="/" />
      <Tabs label="Tabs" of={{ "/components": "Tabs", "/": "Play" }} />
      <div class="two">
        <Section title="Forms">
          <ActionForm look="primary" label="ActionForm" action={action}>
            <SelectField label="SelectField" value={token} options={[["COS", "COS"]]} />
            <AmountField label="AmountField" value={amount} unit={UNIT} held={125n * 10n ** 17n} />
            <TextField label="TextField" value={receiver} />
            <Terms of={{ Terms: "0.0001 BNB" }} />
          </ActionForm>
          <Failure problem="Failure" />
          <Age source="Age" of={{ failure: "SERVER_UNAVAILABLE" }} />
        </Section>
        <Section title="Lists">
          <ul class="rows">
            <Row title="Row" detail="Skeleton">
              <Skeleton />
            </Row>
            <Row title={<Identity address={ADDRESS} />} detail="Identity">
              <span>
                {(Object.keys(ICONS) as (keyof typeof ICONS)[]).map((name) => (
                  <Icon name={name} />
                ))}
              </span>
            </Row>
          </ul>
          <Table rows={rows} columns={{ Table: (word) => word, Badge: (word) => <Badge word={word} text={word} /> }} />
          <Empty text="Empty">
            <QrCode text={ADDRESS} label="QrCode" />
          </Empty>
        </Section>
      </div>
    </div>
  );
}
