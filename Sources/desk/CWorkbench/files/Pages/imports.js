export const importsPage = async () => [];
