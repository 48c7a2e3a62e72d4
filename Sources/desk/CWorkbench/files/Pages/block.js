export const blockPage = async () => [];
