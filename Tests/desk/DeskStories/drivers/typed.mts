// Only the marked lines do not compile.

import type { Desk, Fields } from '../../../../clients/javascript/desk.js';

declare const desk: Desk;
declare const untyped: Record<string, any>;
const typed: Fields['claimMake'] = { grantedFen: 1, applicant: { name: 'A' } };
desk.routes.claimMake('460000:1', untyped);
desk.routes.claimMake('460000:1', typed);
desk.routes.claimMake('460000:1', { grantedFen: '1' }); // wrong
desk.routes.claimPass('460000:1', { relation: 'friend' }); // wrong
const misspelt: Fields['claimCalculate'] = { applicant: { nmae: 'A' } }; // wrong
