import { expect } from "chai";
import { formatEther, getAddress, getBytes, keccak256, toBeHex } from "ethers";
import * as fc from "fast-check";
import { decodeText } from "../../protocol/input/decodeText";
import { ListError, type BadLine } from "../../tasks/airdrop/list/listError";
import { parseRecipientList, type ListOptions, type RecipientList } from "../../tasks/airdrop/list/recipientList";

const A = "0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266";
const B = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";
const TOKEN = "0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC";
const SAFE = "token_type,token_address,receiver,amount,id";
const HOLDERS = '"HolderAddress","Balance","PendingBalanceUpdate"';

type Options = Partial<ListOptions>;

/** Splits a text into small chunks, so that their ends fall into characters and line breaks. */
function chunksOf(text: string): readonly Uint8Array[] {
  const bytes = Buffer.from(text);
  const size = bytes.length > 10_000 ? 4_001 : 7;
  return Array.from({ length: Math.ceil(bytes.length / size) }, (_, at) => bytes.subarray(at * size, (at + 1) * size));
}

const read = (text: string, options: Options = {}): RecipientList =>
  parseRecipientList(chunksOf(text), { unit: "cos", ...options }, (bytes) => getBytes(keccak256(bytes)));

const paid = (text: string, options?: Options): readonly string[] =>
  Array.from(read(text, options).entries, ({ account, amount }) => `${getAddress(account)} ${formatEther(amount)}`);

function problemsOf(text: string, options?: Options): readonly BadLine[] {
  try {
    read(text, options);
    return [];
  } catch (error) {
    if (!(error instanceof ListError)) throw error;
    return error.problems;
  }
}

/** Each case has the line of its first problem, and a part of the cause. */
type Refusal = readonly [title: string, text: string, line: number, cause: string, options?: Options];

function itRefuses(cases: readonly Refusal[]): void {
  for (const [title, text, line, cause, options] of cases) {
    it(`refuses ${title}`, () => {
      const [problem] = problemsOf(text, options);
      expect(problem?.reason).to.contain(cause);
      expect(problem?.line).to.equal(line);
    });
  }
}

describe("parseRecipientList", () => {
  const EXPECTED = [`${A} 1200.0`, `${B} 3.25`];

  describe("a long list", () => {
    const ROWS = 2_500;
    const accountOf = (at: number): string => toBeHex(at + 1, 20);
    const listOf = (headings: string, row: (at: number) => string): string =>
      [headings, ...Array.from({ length: ROWS }, (_, at) => `${accountOf(at)},${row(at)}`)].join("\r\n");

    it("keeps count of the lines if quoted notes run over several", () => {
      const { entries, lines } = read(listOf("to,amount,note", (at) => `${at + 1},"one\ntwo\n\nfour"`));
      expect([entries.length, lines.at(-1)]).to.deep.equal([ROWS, 4 * ROWS - 2]);
      expect(entries.at(ROWS - 1)).to.deep.equal({ account: accountOf(ROWS - 1), amount: BigInt(ROWS) * 10n ** 18n });
    });

    const inLastRow = (last: string) => listOf("to,amount,note", (at) => (at === ROWS - 1 ? last : "1.5,"));
    itRefuses([
      ["a second column of numbers that only the last row shows", inLastRow("1.5,7"), 1, "--amount-column"],
      ["a decimal comma in the last row", inLastRow('"1,5",'), ROWS + 1, "mixes decimal marks"],
      ["an open quote in the last row", inLastRow('1.5,"x'), ROWS + 1, "quote is not closed"],
      ["an account that is listed far earlier", inLastRow(`1.5,\n${accountOf(3)},1,`), ROWS + 2, "on line 5"],
      [
        "a column of row numbers",
        listOf("", () => "").replace(/^0x(\w+),/gm, (_, n) => `${Number(`0x${n}`)},0x${n}`),
        2,
        "--amount-column 1",
      ],
      ["a row past the limit", `${A},1\n${B},${"1".repeat(70_000)}`, 2, "65,536 characters"],
      ["an open quote that swallows the list", `${A},"1\n${"note\n".repeat(70_000)}`, 1, "65,536 characters"],
      ["too many columns", `${A},1${",".repeat(300)}`, 1, "256 columns"],
      ["a list without an entry near its start", `${"a,1\n".repeat(1_000)}${A},1`, 1, "first 1,000 rows"],
    ]);
  });

  describe("layout", () => {
    it("reads the same entries with any separator, title and headings", () => {
      for (const separator of [",", ";", "\t", "|", " ", "   ", ", ", " | ", "，"]) {
        for (const title of [
          "",
          "Airdrop\n\n",
          'Spring round 1; "final", by wallet\n',
          `sep=${separator.trim() || separator[0]}\n`,
        ]) {
          for (const headings of ["", "ADDRESS~AMOUNT\n", "Empfänger~Betrag\n", "地址~数量\n"]) {
            const text = `${title}${headings}${A}~1200\n\n${B}~3.25\n`.replaceAll("~", separator);
            expect(paid(text), text).to.deep.equal(EXPECTED);
          }
        }
      }
    });

    for (const [form, text] of [
      ["a title with numbers in the column of amounts", `Airdrop,2027\nWallet,COS\n${A},1200\n${B},3.25`],
      ["a title that mentions a contract", `Holders of ${TOKEN}, 2027\nWallet;COS\n${A};1200\n${B};3.25`],
      ["a title that starts with a quote", `"Spring" airdrop\n${A},1200\n${B},3.25`],
      ["empty columns and rows", `,,,,\n,address,,amount,\n,${A},,1200,\n,,,,\n,${B},,3.25,`],
      ["a decimal comma and grouped thousands", `1.200,00;${A}\n3,25;${B}`],
      ["quoted amounts with commas", `${A},"1.200,00"\n"${B}" , "3,25" `],
      ["units and invisible characters", `\u200b${A}\u200e,1 200 COS\n${B}\u00a0,3.25cos`],
      ["the marks that keep a cell as text", `="${A}",'1200\n'${B},="3.25"`],
      ["notes and dates", `name,address,amount,day\n"Li,\nWei",${A},1200,2027-01-31\nbob.eth,${B},3.25,31.01.2027`],
      ["notes that some rows lack", `address,amount,note\n${A},1200\n${B},3.25,thanks`],
      ["names and email addresses", `name,Email address,address,amount\nWei,w@x.io,${A},1200\nBob,,${B},3.25`],
      ["notes beside its tokens", `address,tokens,note\n${A},1200,pending\n${B},3.25,paid in USDT before`],
      ["an amount per wallet", `address,No. of COS per wallet\n${A},1200\n${B},3.25`],
      ["COS as its stated unit", `address,Amount ($COS),token,chain\n${A},1200,COS,BNB\n${B},3.25,cos,BNB`],
      ["a title that names a chain", `Airdrop (BNB Chain)\nADDRESS,AMOUNT TO SEND\n${A},1200\n${B},3.25`],
      ["a title that a spreadsheet has padded", `Airdrop,\n${A},1200\n${B},3.25`],
      ["tabs after its commas", `1200,\t${A}\n3.25,\t${B}`],
      ["a Markdown table", `| Wallet | COS |\n| --- | --: |\n| ${A} | 1200 |\n| ${B} | 3.25 |`],
    ] as const) {
      it(`reads a list with ${form}`, () => void expect(paid(text)).to.deep.equal(EXPECTED));
    }

    it("ignores a name in another encoding, but not an amount", () => {
      const saved = (amount: string): string =>
        decodeText(Buffer.from(`\xd0\xd5\xc3\xfb,a,b\nRen\xe9,${A},${amount}\n\xd5\xc5,${B},3.25`, "latin1"));
      expect(paid(saved("1200"))).to.deep.equal(EXPECTED);
      expect(problemsOf(saved("1\xa0200"))[0]?.reason).to.contain("UTF-8");
    });

    it("never skips a first row whose address is mistyped", () => {
      const typos = [A.slice(0, -1), `O${A.slice(1)}`, A.slice(2), `#${A}`, "0x12", "ada.eth", "Ada", "1.39E+48", ""];
      for (const typo of typos) {
        for (const above of ["", "Airdrop\n", "Round one, spring\n", "address,amount\n"]) {
          const text = `${above}${typo},5\n${B},6`;
          expect(
            problemsOf(text).map(({ line }) => line),
            text,
          ).to.deep.equal([above === "" ? 1 : 2]);
        }
      }
    });

    itRefuses([
      ["a first row with another separator", `${TOKEN};5\n${A},5\n${B},6`, 1, "not an address"],
      ["a first row without an amount", `${A},\n${B},6`, 1, "empty"],
      ["a first row with neither value", `address,amount\nAda,later\n${B},6`, 2, "not an address"],
      ["a recipient above the headings", `${A.slice(0, 20)},5\naddress,amount\n${B},6`, 1, "not an address"],
      ["a title that reads like a name and an amount", `Round 1 of spring\n${A} 5`, 1, "a title"],
      ["names below the headings", `wallet,COS\nada,100\nbob,TBD\n${A},5`, 2, "not an address"],
      ["names below unknown headings", `Wer,Betrag\nada,100\nbob,offen\n${A},5`, 2, "not an address"],
      ["names without headings", `ada,100\nbob,later\n${A},5`, 1, "not an address"],
      ["a name with a placeholder", `bob,TBD\n${A},5`, 1, "not an address"],
      ["a name between repeated headings", `wallet,COS\nada,100\nwallet,COS\n${A},5`, 2, "not an address"],
      ["a totals row", `address,amount\n${A},5\n\nTotal,5`, 4, "a total"],
      ["a total without a label", `${A},5\n,,5`, 2, "a total"],
      ["quotes that swallow a recipient", `${A},5,"Ada\n${B},6,Bob"`, 1, "quote"],
      ["UTF-16 without a byte order mark", decodeText(Buffer.from(`${A},5\n`, "utf16le")), 1, "UTF-8"],
      ["a list without amounts", `${A}\n${B}`, 1, "no column has the amounts"],
    ]);

    it("does not quote a private key", () => {
      const key = "ab".repeat(32);
      expect(JSON.stringify(problemsOf(`${A},5\n0x${key},6`)))
        .to.contain("64 hex")
        .and.not.contain(key.slice(0, 16));
    });
  });

  describe("columns", () => {
    const WIDE = `Wallet,Referrer,COS,USD value\n${A},${TOKEN},1200,12.5\n${B},${TOKEN},3.25,1`;

    it("lists the candidates for both columns", () => {
      const [account, amount] = problemsOf(WIDE).map(({ reason }) => reason);
      expect(account).to.contain("--account-column").and.contain('1 ("Wallet")').and.contain('2 ("Referrer")');
      expect(amount).to.contain("--amount-column").and.contain('3 ("COS")').and.contain('4 ("USD value")');
    });

    it("uses the columns that are named by heading or by number", () => {
      expect(paid(WIDE, { accountColumn: "WALLET", amountColumn: "3" })).to.deep.equal(EXPECTED);
      expect(paid(`${A},1200,7\n${B},3.25,8`, { amountColumn: "2" })).to.deep.equal(EXPECTED);
    });

    it("pays a column of ranks, IDs or scores only if it is named", () => {
      for (const heading of ["rank", "ID", "#", "No.", "tokenId", "user_id", "Ticket number", "Score", "序号"]) {
        const text = `${heading},address\n7,${A}`;
        expect(problemsOf(text)[0]?.reason, heading).to.contain("--amount-column 1");
        expect(paid(text, { amountColumn: "1" })).to.deep.equal([`${A} 7.0`]);
      }
    });

    itRefuses([
      ["a balance beside the amount", `address,balance,airdrop\n${A},120000,600`, 1, "--amount-column"],
      ["ranks beside missing amounts", `rank,address,amount\n1,${A},later`, 1, "--amount-column"],
      ["referrers beside recipients' names", `recipient,referrer,cos\nada.eth,${A},5`, 1, "--account-column"],
      ["a balance beside broken amounts", `address,balance,amount\n${A},900,#REF!`, 1, "--amount-column"],
      ["a balance beside unfinished amounts", `address,balance,reward\n${A},900,later`, 1, "--amount-column"],
      ["numbers beside formulas", `${A},900,=B1*2`, 1, "--amount-column"],
      ["ranks beside empty amounts", `rank,address,COS\n1,${A},\n2,${B},`, 1, "--amount-column"],
      ["row numbers without headings", `1,${A}\n2,${B}`, 1, "--amount-column 1"],
      ["a token beside a name", `token_address,recipient,amount\n${TOKEN},ada.eth,5`, 1, "--account-column"],
      ["an address beside a name", `recipient,backup address,amount\nada.eth,${A},5`, 1, "--account-column"],
      ["contracts as the only addresses", `contractAddress,amount\n${TOKEN},5`, 1, "--account-column 1"],
      ["two recipients on one line", `address,amount\n${A},5,${B},6`, 1, "--account-column"],
      ["an unknown heading", WIDE, 1, "no column", { accountColumn: "Owner" }],
      ["a heading that two columns have", `a,cos,COS\n${A},1,2`, 1, "several columns", { amountColumn: "cos" }],
      ["one column for both values", `${A},5`, 1, "both", { accountColumn: "1", amountColumn: "1" }],
    ]);
  });

  describe("amounts", () => {
    it("reads an ambiguous amount only with the decimal mark that is named", () => {
      const text = `${A}\t25.000\n${B}\t1,500`;
      expect(problemsOf(text).map(({ line }) => line)).to.deep.equal([1, 2]);
      expect(paid(text, { decimalMark: "." })).to.deep.equal([`${A} 25.0`, `${B} 1500.0`]);
      expect(paid(text, { decimalMark: "," })).to.deep.equal([`${A} 25000.0`, `${B} 1.5`]);
    });

    it("never pays the first part of an amount that a comma has split", () => {
      for (const headings of ["", "address,amount\n", "address,amount,\n", "address,amount,note\n"]) {
        for (const amount of ["1,000", "3,25", "1,200.50", "1.200,50", "1,000,000"]) {
          const line = headings === "" ? 2 : 3;
          expect(problemsOf(`${headings}${A},${amount}`), headings + amount).not.to.be.empty;
          for (const other of [`${A},5`, `${A},5,thanks`]) {
            const text = `${headings}${other}\n${B},${amount}`;
            expect(problemsOf(text, { amountColumn: "2" })[0]?.line, text).to.equal(line);
          }
        }
      }
    });

    it("reads back every amount in the forms that the task prints", () => {
      const readsBack = (wei: bigint): void => {
        expect(read(`${A},${formatEther(wei)} COS`, { decimalMark: "." }).entries.at(0).amount).to.equal(wei);
        expect(read(`${A},${wei}`, { unit: "wei" }).entries.at(0).amount).to.equal(wei);
      };
      fc.assert(fc.property(fc.bigInt(1n, 10n ** 27n), readsBack), { seed: 1, numRuns: 50 });
    });

    itRefuses([
      ["to infer the mark from another row", `${A};3,25\n${B};25.000`, 2, "--decimal-mark"],
      ["two decimal marks", `${A},"1,234.5"\n${B},"3,25"`, 2, 'line 1 needs a decimal point, and "3,25" on line 2'],
      ["a point that is both marks", `${A};1.000.000\n${B};3.25`, 2, "mixes decimal marks"],
      ["an amount with the other mark", `${A};3.25`, 1, "decimal mark", { decimalMark: "," }],
      ["thousands in the next column", `${A},1,000`, 1, "one amount or two", { amountColumn: "2" }],
      ["a comma that may be a second separator", `${A}\t,5`, 1, "starts with a comma"],
      ["thousands after a space", `${A} 5\n${B} 1 500`, 2, "one amount or two"],
      ["a word after an amount and a space", `${A} 5 million`, 1, "one amount or two"],
      ["a split that shifts the amount", `a,held,cos,note\n${A},1,200,5,`, 2, "one amount", { amountColumn: "cos" }],
    ]);
  });

  describe("units", () => {
    it("pays a column whose heading names another unit only if it is named", () => {
      for (const heading of ["USD", "amount_usdt", "Value ($)", "amount (k)", "CAKE", "amount in cake", "%", "gwei"]) {
        const text = `address,${heading}\n${A},5`;
        expect(problemsOf(text)[0]?.reason, heading).to.contain("another unit");
        expect(paid(text, { amountColumn: "2" })).to.deep.equal([`${A} 5.0`]);
      }
    });

    it("reads a list that states wei only with that unit, even if the column is named", () => {
      for (const text of [
        `address,amount (wei)\n${A},5000`,
        `address,cosWei,token\n${A},5000,COS`,
        `address,amount,unit\n${A},5000,wei`,
        `Amounts in wei\n${A},5000`,
        `address amount (wei)\n${A} 5000`,
      ]) {
        expect(problemsOf(text, { amountColumn: "2" })[0]?.reason, text).to.contain("--unit wei");
        expect(read(text, { unit: "wei" }).entries.at(0).amount).to.equal(5000n);
      }
    });

    it("reports the token that a column names, and refuses a second one", () => {
      const text = `token,wallet,amount\n${TOKEN},${A},5`;
      expect(read(text, { accountColumn: "2" }).token).to.equal(TOKEN);
      expect(problemsOf(`${text}\n${A},${B},6`, { accountColumn: "2" })[0]?.reason).to.contain("mixes tokens");
    });

    itRefuses([
      ["COS that would be read as wei", `address,COS\n${A},5`, 1, "--unit cos", { unit: "wei" }],
      ["another currency as the only heading", `,USD\n${A},5`, 1, "another unit"],
      ["another currency in headings that do not line up", `wallet address USD\n${A} 5`, 1, "another unit"],
      ["a row of another token", `address,amount,token\n${A},5,COS\n${B},5,CAKE`, 3, "another unit"],
      ["another currency without headings", `${A},5,USDT`, 1, "another unit", { amountColumn: "2" }],
      ["another currency in a title", `Prizes in USD\naddress,amount\n${A},5`, 1, "another unit"],
    ]);
  });

  describe("other tools' lists", () => {
    for (const [form, text] of [
      ["current", `${SAFE}\nerc20,${TOKEN},bnb:${A},1200,\nERC20,${TOKEN.toLowerCase()},${B},3.25`],
      ["older", `token_address,receiver,amount,decimals\n${TOKEN},${A},1200,18\n${TOKEN},${B},3.25,`],
      ["reordered", `receiver,value,token_address\n${A},1200,${TOKEN}\n${B},3.25,${TOKEN}`],
    ] as const) {
      it(`pays the receivers of Safe's ${form} format, and reports its token`, () => {
        expect(paid(text)).to.deep.equal(EXPECTED);
        expect(read(text).token).to.equal(TOKEN);
      });
    }

    it("reads an explorer's untouched export with a decimal point", () => {
      const text = `${HOLDERS}\r\n"${A}","1,200","No"\r\n"${B}","3.250","Yes"\r\n`;
      expect(paid(text)).to.deep.equal(EXPECTED);
    });

    itRefuses([
      ["an export that a spreadsheet saved", `${HOLDERS}\n"${A}",1.200,"No"`, 2, "--decimal-mark"],
      ["several tokens", `${SAFE}\nerc20,${TOKEN},${A},1,\nerc20,${A},${B},1,`, 3, "mixes tokens"],
      ["an NFT", `${SAFE}\nnft,${TOKEN},${A},,42`, 2, "NFT"],
      ["the native token", `token_address,receiver,amount\n,${A},1`, 2, "native"],
      ["an amount that runs into the ID", `${SAFE}\nerc20,${TOKEN},${A},3,25`, 2, "split"],
      [
        "an amount that runs into the decimals",
        `token_address,receiver,amount,decimals\n${TOKEN},${A},3,25`,
        2,
        "split",
      ],
      ["an account on another chain", `${SAFE}\nerc20,${TOKEN},eth:${A},1,`, 2, "this chain"],
    ]);
  });
});
