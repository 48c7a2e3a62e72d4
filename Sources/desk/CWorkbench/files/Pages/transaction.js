export const transactionPage = async () => [];
