// What is drawn by hand for a kind. Every part is optional: a kind without any has its pages too.
//
//   words                    more of the glossary
//   isPersonal               it stands under "People", and is not searched for words
//   title(key), handle(key)  a record's name on the screen, and in an address
//   nameOf(record)           what it is, for the headline before its key; isNamedInQueue: there too
//   verdict(record)          { answer, brief, tone }: the sentence of its page, the word in lists
//   figure, sections         more for a record's page
//   prepare(record, state)   reads what that page needs before anything is drawn
//   shownFacts(record)       its facts as people should read them
//   actions(record)          more buttons on it
//   doubts(records)          warnings about one person's records, on the account's page
//   columns, further         the facts in lists; the fields beside the facts on a record's page
//   figures()                further columns of amounts in lists, each as [head, cell(record)]
//   details                  the message in the events of each operation
//   differs(event, record)   whether the event is a comparison that found a difference
//   keys                     the letter of each daily step
//   hides(step, record)      whether a step that the desk offers has no button of its own name
//   repeated(step, record)   what a step's dialog shows again: the change, or its count and sum
//   proposes(step, record)   first values of a step's form; null hides a field
//   versionOf(record)        the version for steps whose calls have none: the desk compares it
//   waitingFor(), taskOf     the statuses that wait for this post, and a record's row in the queue
//   queueFilter, furtherTasks  leaves records out of the queue; the tasks that stand for them
//   whenAbsent(record)       buttons on the page of a record that the ledger lacks
//   waiting                  the statuses in which a record waits for a second member
//   waitsAs(record)          the status that says whose turn it is, if not the record's own
//   repeats                  operations of which the history shows one person's run only once
//   decisions                for each rule: its question to a person, and the words for yes and no
//   jobActions(job, words)   further buttons on the page of a to-do
//   recognise(text), hint    what to do with a text from the search field, if it is this kind's
//   query(text)              filters for other texts
//   isFoundByEnd             the search field also takes the end of its number
//   names                    the facts in which a part of a name is looked for
//   importControls(options, files)  asks for what files leave out; `importOptions` are always sent
//   dropsFiles               false if its list takes no files
//   takeFiles(kind, files)   takes dropped files in place of the import, unless it gives undefined
//   keepsFolders             its files name others beside them, so a folder is sent in one piece
//   listActions, aboveList   more buttons above the list; a section before it
//   covering, askButton      of consents: the one that opens a record, and the way to ask for one
//   recordPage, listPage     in place of the general pages
//   pages                    further pages

import { account } from './account.js';
import { archive } from './archive.js';
import { authorisation } from './authorisation.js';
import { invoice } from './invoice.js';
import { budget, claim, fund, payment } from './money.js';
import { publication } from './publication.js';
import { settlement } from './settlement.js';
import { statement } from './statement.js';

/** In the order of lists and searches; other kinds follow. */
export const domains = {
  invoice, settlement, account, authorisation, archive, publication, claim, fund, payment, budget,
  statement,
};
