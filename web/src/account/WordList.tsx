/**
 * Shows a twelve-word recovery phrase. Browser translation is disabled, because a translated phrase would not recover
 * the account.
 */
export function WordList({ words }: { readonly words: string }) {
  return (
    <ol class="word-list" translate={false} lang="en">
      {words.split(" ").map((word, index) => (
        <li key={index}>{word}</li>
      ))}
    </ol>
  );
}
